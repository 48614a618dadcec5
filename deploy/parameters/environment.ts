import { ZeroAddress } from "ethers";
import { parseAddress } from "../../protocol/input/address";
import { parseAmount, parseId, parseWhole } from "../../protocol/input/amount";
import { parseBoolean } from "../../protocol/input/boolean";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { cleanText } from "../../protocol/input/text";
import { variableValue } from "../../protocol/input/variable";
import { throwInvalid } from "../deploymentError";
import type { Report } from "./problems";

export type Environment = Readonly<Record<string, string | undefined>>;

interface ChainAddress {
  readonly chainId: bigint;
  readonly address: string;
}

/** Returns the parser of a setting in whole tokens. */
export const wholeTokens =
  (symbol: string) =>
  (text: string): bigint =>
    parseAmount(text, { decimals: 0, symbol });

const placeOf = (part: string | undefined): string => (part === undefined ? "" : `${part}: `);

/**
 * Reads settings from environment variables. An empty value counts as not set. No report quotes a value, which may be
 * a secret in the wrong place.
 */
export class EnvironmentReader {
  /**
   * @param report Receives each missing or malformed value, and throws a `DeploymentError` by default. If it returns,
   * the reader continues with the setting's default, or else with a placeholder such as the zero address.
   */
  constructor(
    private readonly environment: Environment,
    readonly report: Report = throwInvalid,
  ) {}

  /** Returns a reader for settings that matter only for some values of `choice`. It is silent if `choice` is invalid. */
  dependingOn(choice: string): EnvironmentReader {
    return new EnvironmentReader(this.environment, (key, message, dependsOn = []) =>
      this.report(key, message, [...dependsOn, choice]),
    );
  }

  optional(key: string): string | undefined {
    return variableValue(this.environment[key]);
  }

  /** Reads an optional value with a parser that throws `InputError`. Returns undefined if it is unset or malformed. */
  parsed<Value>(key: string, parse: (text: string) => Value): Value | undefined {
    const value = this.optional(key);
    return value === undefined ? undefined : this.attempt(key, () => parse(value));
  }

  /** Reads the entries of an optional comma-separated list. */
  list(key: string): readonly string[] {
    const list = this.optional(key);
    return list === undefined ? [] : cleanText(list).split(/\s*,\s*/);
  }

  /** Reads a required value. Its placeholder is the empty string. */
  required(key: string, purpose: string): string {
    const value = this.optional(key);
    // A value that the network file's parser has rejected is absent here, but the user did set it.
    if (value === undefined) this.report(key, `is missing: set it to ${purpose}`, [key]);
    return value ?? "";
  }

  /** Reads a required address. */
  address(key: string, purpose: string): string {
    const value = this.required(key, purpose);
    return value === "" ? ZeroAddress : this.parseAddress(key, value);
  }

  /** Reads a required list of comma-separated addresses. The result omits malformed entries. */
  addresses(key: string, purpose: string): readonly string[] {
    this.required(key, `${purpose}, separated by commas`);
    const addresses = this.list(key).map((entry, index) => this.parseAddress(key, entry, `entry ${index + 1}`));
    return addresses.filter((each) => each !== ZeroAddress);
  }

  /**
   * Reads a non-negative integer.
   * @param unset Either the default value, or a description of the setting, which makes it required.
   * @param parse Set it for a time, a duration or an amount, which have more spellings than a plain number.
   */
  integer(key: string, unset: bigint | string, parse: (text: string) => bigint = parseWhole): bigint {
    const value = typeof unset === "string" ? this.required(key, unset) : this.optional(key);
    const parsed = value ? this.attempt(key, () => parse(value)) : undefined;
    return parsed ?? (typeof unset === "string" ? 0n : unset);
  }

  /** Reads colon-separated integers, one for each of `names`. Returns undefined if the setting is unset or malformed. */
  integers<Name extends string>(key: string, ...names: Name[]): Readonly<Record<Name, bigint>> | undefined {
    const value = this.optional(key);
    if (value === undefined) return undefined;
    const parts = cleanText(value).split(":");
    if (parts.length !== names.length) {
      this.report(key, `is not of the form ${names.join(":")}`);
      return undefined;
    }
    const numbers = parts.map((part, index) => this.attempt(key, () => parseWhole(part), names[index]));
    if (numbers.includes(undefined)) return undefined;
    return Object.fromEntries(names.map((name, index) => [name, numbers[index]])) as Record<Name, bigint>;
  }

  flag(key: string, fallback: boolean): boolean {
    return this.parsed(key, parseBoolean) ?? fallback;
  }

  /** Parses an address that is part of the setting `key`. Returns the zero address if it is malformed. */
  parseAddress(key: string, value: string, part?: string): string {
    const address = this.attempt(key, () => parseAddress(value), part);
    if (address === ZeroAddress) this.report(key, "must not be the zero address.");
    return address ?? ZeroAddress;
  }

  /** Parses a value of the form `chainId:address` in the setting `key`. Returns undefined if it is malformed. */
  parseChainAddress(key: string, value: string, part?: string): ChainAddress | undefined {
    const [chain = "", account, rest] = cleanText(value).split(":");
    if (account === undefined || rest !== undefined) {
      this.report(key, `${placeOf(part)}is not of the form chainId:address`);
      return undefined;
    }
    const chainId = this.attempt(key, () => parseId(chain), part);
    const address = this.parseAddress(key, account, part);
    return chainId === undefined ? undefined : { chainId, address };
  }

  /** Runs a parser, and reports its error. `part` names the place of the value if the setting has several. */
  private attempt<Value>(key: string, parse: () => Value, part?: string): Value | undefined {
    const result = tryParse(parse);
    if (!(result instanceof InputError)) return result;
    this.report(key, placeOf(part) + result.message);
    return undefined;
  }
}
