import type { EventFragment, ParamType } from "ethers";
import type { IndexedFields } from "../../../protocol/api/indexedEvents";
import type { AbiTypes, AnyAbi, ContractAbi, EventName } from "../../../protocol/contractAbi";
import type { ChainLog } from "../../../runtime/ports";

/**
 * A decoded log that can be serialized as JSON. Integers are decimal strings, and addresses and bytes are lowercase
 * hex.
 */
export interface DecodedLog {
  readonly name: string;
  readonly args: Record<string, unknown>;
  /** All addresses among the arguments. */
  readonly addresses: readonly string[];
}

/** A log of a known contract. Comparing `name` narrows `args`. */
type LogOf<Abi extends AbiTypes> = {
  [Name in EventName<Abi>]: { readonly name: Name; readonly args: IndexedFields<Abi, Name> };
}[EventName<Abi>];

const WORD = 64;
const EVENTS = new WeakMap<AnyAbi, ReadonlyMap<string, EventFragment>>();

/** Like {@link decodeAnyLog}, with the types of the contract's events. */
export function decodeLog<Abi extends AbiTypes>(
  abi: ContractAbi<Abi>,
  log: Pick<ChainLog, "topics" | "data">,
): LogOf<Abi> | undefined {
  return decodeAnyLog(abi, log) as LogOf<Abi> | undefined;
}

/**
 * Decodes a log of a known contract, or returns undefined for an unknown event. It does not use the decoder of ethers,
 * which would hash every event signature and address again for each log, and would throw on a string that is not valid
 * UTF-8.
 */
export function decodeAnyLog(abi: AnyAbi, { topics, data }: Pick<ChainLog, "topics" | "data">): DecodedLog | undefined {
  const event = eventsOf(abi).get(topics[0] ?? "");
  if (event === undefined) return undefined;
  const addresses: string[] = [];
  const plain = readAll(
    event.inputs.filter(({ indexed }) => !indexed),
    data.slice(2),
    addresses,
  );
  const indexed = topics.slice(1);
  const values = event.inputs.map((type) => {
    if (!type.indexed) return plain.shift();
    const topic = indexed.shift() ?? "";
    return wordsOf(type) === 1 ? read(type, topic.slice(2), addresses) : topic;
  });
  return { name: event.name, args: named(event.inputs, values), addresses };
}

function eventsOf(abi: AnyAbi): ReadonlyMap<string, EventFragment> {
  const known = EVENTS.get(abi);
  if (known !== undefined) return known;
  const events = new Map<string, EventFragment>();
  abi.dynamic.forEachEvent((event) => events.set(event.topicHash, event));
  EVENTS.set(abi, events);
  return events;
}

const named = (types: readonly ParamType[], values: readonly unknown[]): Record<string, unknown> =>
  Object.fromEntries(types.map(({ name }, index) => [name, values[index]]));

/** Returns the number of 32-byte words in a static ABI type, or Infinity for a dynamic type. */
function wordsOf(type: ParamType): number {
  if (type.isArray()) return type.arrayLength < 0 ? Infinity : type.arrayLength * wordsOf(type.arrayChildren);
  if (type.isTuple()) return type.components.reduce((sum, each) => sum + wordsOf(each), 0);
  return type.type === "bytes" || type.type === "string" ? Infinity : 1;
}

function sizeAt(hex: string, at: number): number {
  const size = Number.parseInt(hex.slice(at, at + WORD), 16);
  if (!(2 * size <= hex.length)) throw new RangeError("The log data ends in the middle of an argument.");
  return size;
}

function readAll(types: readonly ParamType[], hex: string, addresses: string[]): unknown[] {
  let at = 0;
  return types.map((type) => {
    const words = wordsOf(type);
    const start = words === Infinity ? 2 * sizeAt(hex, at) : at;
    at += words === Infinity ? WORD : words * WORD;
    return read(type, hex.slice(start), addresses);
  });
}

function read(type: ParamType, hex: string, addresses: string[]): unknown {
  if (hex.length < WORD) throw new RangeError("The log data ends in the middle of an argument.");
  if (type.isTuple()) return named(type.components, readAll(type.components, hex, addresses));
  if (type.isArray()) {
    const [length, items] = type.arrayLength < 0 ? [sizeAt(hex, 0), hex.slice(WORD)] : [type.arrayLength, hex];
    return readAll(Array<ParamType>(length).fill(type.arrayChildren), items, addresses);
  }
  const name = type.type;
  if (name === "bytes" || name === "string") {
    const bytes = hex.slice(WORD, WORD + 2 * sizeAt(hex, 0));
    return name === "bytes" ? `0x${bytes}` : Buffer.from(bytes, "hex").toString("utf8");
  }
  if (name.startsWith("bytes")) return `0x${hex.slice(0, 2 * Number(name.slice(5)))}`;
  if (name === "address") {
    addresses.push(`0x${hex.slice(24, WORD)}`);
    return addresses.at(-1);
  }
  const value = BigInt(`0x${hex.slice(0, WORD)}`);
  if (name === "bool") return value !== 0n;
  return `${name.startsWith("int") ? BigInt.asIntN(256, value) : value}`;
}
