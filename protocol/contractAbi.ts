// eslint-disable-next-line no-restricted-imports -- This module is the typed wrapper around it.
import { Interface, type ErrorFragment, type EventFragment, type FunctionFragment, type Result } from "ethers";
import { parseRevert } from "./revertData";

/** An argument of any Solidity integer type. Decoding always yields a `bigint`. */
export type Integer = bigint | number;

/** An argument of type `bytes` or `bytesN`. Decoding always yields a hex string. */
export type Bytes = string | Uint8Array;

/**
 * The types that `npm run snapshot -- abi` generates for a contract. An overloaded function or event is listed under
 * its signature, such as `release(address)`. A function has `named` only if it returns several named values.
 */
export interface AbiTypes {
  readonly functions: Readonly<
    Record<string, { args: readonly unknown[]; outputs: readonly unknown[]; named?: object }>
  >;
  readonly events: Readonly<Record<string, object>>;
  readonly errors: Readonly<Record<string, readonly unknown[]>>;
}

/**
 * A value as ethers decodes it. A decoded struct is an array whose items also have names, so a field that is named like
 * a member of arrays, such as `values`, cannot be read and is left out. Spreading one, or testing it with `in`,
 * needs {@link fieldsOf}.
 */
export type Decoded<Value> = Value extends number
  ? bigint
  : Value extends Uint8Array
    ? string
    : Value extends readonly unknown[]
      ? { readonly [Index in keyof Value]: Decoded<Value[Index]> }
      : Value extends object
        ? { readonly [Field in Exclude<keyof Value, keyof unknown[]>]: Decoded<Value[Field]> }
        : Value;

export type FunctionName<Abi extends AbiTypes> = keyof Abi["functions"] & string;

/** The names of the functions that accept these arguments. */
export type FunctionTaking<Abi extends AbiTypes, Given> = {
  [Name in FunctionName<Abi>]: Given extends Args<Abi, Name> ? Name : never;
}[FunctionName<Abi>];

export type Args<Abi extends AbiTypes, Name extends FunctionName<Abi>> = Abi["functions"][Name]["args"];

/** The values that a function returns, by position. */
export type Outputs<Abi extends AbiTypes, Name extends FunctionName<Abi>> = Decoded<Abi["functions"][Name]["outputs"]>;

/** The values that a function returns, by position and, if there are several, by name. */
export type NamedOutputs<Abi extends AbiTypes, Name extends FunctionName<Abi>> = Outputs<Abi, Name> &
  (Abi["functions"][Name] extends { named: infer Named } ? Decoded<Named> : unknown);

/** The only value that a function returns, or all of them if there are several. */
export type Returned<Abi extends AbiTypes, Name extends FunctionName<Abi>> = {
  [Each in Name]: Abi["functions"][Each]["outputs"] extends readonly [infer Only]
    ? Decoded<Only>
    : NamedOutputs<Abi, Each>;
}[Name];

/** A function that calls the view functions of one contract. */
export type Views<Abi extends AbiTypes> = <Name extends FunctionName<Abi>>(
  name: Name,
  ...args: Args<Abi, Name>
) => Promise<Returned<Abi, Name>>;

/** The event names of a contract, or of any contract in a union. */
export type EventName<Abi extends AbiTypes> = Abi extends unknown ? keyof Abi["events"] & string : never;

/** The fields of an event, as they are passed for encoding. */
export type EventFields<Abi extends AbiTypes, Name> = Abi extends unknown
  ? Abi["events"][Name & keyof Abi["events"]]
  : never;

/** The error names of a contract, or of any contract in a union. Solidity itself reverts with `Error` and `Panic`. */
export type ErrorName<Abi extends AbiTypes> =
  | (Abi extends unknown ? keyof Abi["errors"] & string : never)
  | "Error"
  | "Panic";

/** Removes the parameters from the signature of an overloaded member, as ethers does in what it parses. */
type BareName<Key> = Key extends `${infer Name}(${string}` ? Name : Key;

/** A decoded call. Comparing `name` narrows `args`. */
export type ParsedCall<Abi extends AbiTypes> = {
  [Name in FunctionName<Abi>]: { readonly name: BareName<Name>; readonly args: Decoded<Args<Abi, Name>> };
}[FunctionName<Abi>];

/** A decoded log. Comparing `name` narrows `args`. */
export type ParsedLog<Abi extends AbiTypes> = {
  [Name in EventName<Abi>]: { readonly name: BareName<Name>; readonly args: Decoded<EventFields<Abi, Name>> };
}[EventName<Abi>];

/** A decoded revert. Comparing `name` narrows `args`. */
export type ParsedError<Abi extends AbiTypes> =
  | {
      [Name in keyof Abi["errors"] & string]: { readonly name: Name; readonly args: Decoded<Abi["errors"][Name]> };
    }[keyof Abi["errors"] & string]
  | { readonly name: "Error"; readonly args: readonly [reason: string] }
  | { readonly name: "Panic"; readonly args: readonly [code: bigint] };

interface RawLog {
  readonly topics: readonly string[];
  readonly data: Bytes;
}

/** The ABI of any contract, for code that looks up members by selector. */
export interface AnyAbi {
  readonly dynamic: Interface;
}

/**
 * The ABI of a contract. Its methods behave like those of ethers' `Interface`, but the compiler checks names and
 * arguments, and infers results. The modules in `protocol/abi` export one instance per contract.
 */
export class ContractAbi<Abi extends AbiTypes> implements AnyAbi {
  private parsed: Interface | undefined;
  /** The functions that have been looked up by name, because ethers searches the whole ABI each time. */
  private readonly functions = new Map<string, FunctionFragment>();

  constructor(private readonly signatures: readonly string[]) {}

  /** The unchecked ethers `Interface`. Use it only if a name or a selector is not known until run time. */
  get dynamic(): Interface {
    this.parsed ??= new Interface(this.signatures);
    return this.parsed;
  }

  encodeFunctionData(name: FunctionTaking<Abi, []>): string;
  encodeFunctionData<Name extends FunctionName<Abi>>(name: Name, args: Args<Abi, Name>): string;
  encodeFunctionData(name: string, args?: readonly unknown[]): string {
    return this.dynamic.encodeFunctionData(this.lookUp(name), args);
  }

  decodeFunctionData<Name extends FunctionName<Abi>>(name: Name, data: Bytes): Decoded<Args<Abi, Name>> {
    return typed(this.dynamic.decodeFunctionData(name, data));
  }

  decodeFunctionResult<Name extends FunctionName<Abi>>(name: Name, data: Bytes): NamedOutputs<Abi, Name> {
    return typed(this.dynamic.decodeFunctionResult(this.lookUp(name), data));
  }

  /** Like {@link decodeFunctionResult}, but unwraps the value if the function returns only one. */
  decodeReturned<Name extends FunctionName<Abi>>(name: Name, data: Bytes): Returned<Abi, Name> {
    const outputs = this.dynamic.decodeFunctionResult(this.lookUp(name), data);
    return typed(outputs.length === 1 ? outputs[0] : outputs);
  }

  encodeEventLog<Name extends EventName<Abi>>(
    name: Name,
    fields: EventFields<Abi, Name>,
  ): { data: string; topics: string[] } {
    const values = new Map(Object.entries(fields));
    return this.dynamic.encodeEventLog(
      name,
      this.getEvent(name).inputs.map((input) => values.get(input.name)),
    );
  }

  decodeEventLog<Name extends EventName<Abi>>(name: Name, { data, topics }: RawLog): Decoded<EventFields<Abi, Name>> {
    return typed(this.dynamic.decodeEventLog(name, data, topics));
  }

  /** Returns null if the selector is not one of this contract's functions. */
  parseTransaction(transaction: { readonly data: string }): ParsedCall<Abi> | null {
    return typed(this.dynamic.parseTransaction(transaction));
  }

  /** Returns null if the first topic is not one of this contract's events. */
  parseLog(log: RawLog & { readonly data: string }): ParsedLog<Abi> | null {
    return typed(this.dynamic.parseLog(log));
  }

  /** Returns null if the selector is not one of this contract's errors, or if the arguments are malformed. */
  parseError(data: Bytes): ParsedError<Abi> | null {
    return typed(parseRevert(this.dynamic, data));
  }

  /** Returns the name of the error that revert data begins with, without decoding its arguments. */
  errorName(data: string): ErrorName<Abi> | undefined {
    return typed(this.dynamic.getError(data.slice(0, 10))?.name);
  }

  getFunction(name: FunctionName<Abi>): FunctionFragment {
    return typed(this.dynamic.getFunction(name));
  }

  getEvent(name: EventName<Abi>): EventFragment {
    return typed(this.dynamic.getEvent(name));
  }

  getError(name: ErrorName<Abi>): ErrorFragment {
    return typed(this.dynamic.getError(name));
  }

  /** Returns a function's fragment. An unknown name is returned as it is, so that ethers reports it. */
  private lookUp(name: string): FunctionFragment | string {
    const fragment = this.functions.get(name) ?? this.dynamic.getFunction(name);
    if (fragment !== null) this.functions.set(name, fragment);
    return fragment ?? name;
  }
}

/** Copies the fields of a decoded struct or event into a plain object, which can be spread and serialized. */
export const fieldsOf = <Struct extends object>(struct: Struct): Struct => typed(typed<Result>(struct).toObject());

/** Gives a value from ethers its generated type. This is safe because types and signatures come from the same ABI. */
const typed = <Value>(value: unknown): Value => value as Value;
