import { damagedState } from "./damagedState";

/*
 * A compact encoding of changes to the leaves of the layer 2 state tree. Each changed leaf is encoded as follows, in
 * ascending index order:
 * - The difference between its index and the index of the previous changed leaf.
 * - The lengths of the prefix and of the suffix that its old and new values have in common.
 * - The remaining bytes of the old value and then of the new value, each preceded by their length.
 *
 * All numbers are encoded as LEB128. The value of an empty leaf has zero bytes.
 */

type LeafValues = ReadonlyMap<number, Uint8Array | undefined>;
type ReadLeaf = (index: number) => Uint8Array | undefined;

const EMPTY = new Uint8Array();
/** The maximum combined size, in bytes, of the five LEB128 numbers that are encoded for each changed leaf. */
const MAX_NUMBER_BYTES = 25;

/** Encodes the differences between the earlier values of some leaves and their current values. */
export function encodeChanges(earlier: LeafValues, present: ReadLeaf): Uint8Array {
  const changes = [...earlier.keys()]
    .sort((a, b) => a - b)
    .map((index) => ({ index, before: earlier.get(index) ?? EMPTY, after: present(index) ?? EMPTY }));
  const max = changes.reduce((sum, { before, after }) => sum + before.length + after.length + MAX_NUMBER_BYTES, 0);
  const bytes = new Uint8Array(max);
  let at = 0;
  const write = (number: number): void => {
    for (; number >= 128; number = Math.floor(number / 128)) bytes[at++] = (number % 128) + 128;
    bytes[at++] = number;
  };
  let last = 0;
  for (const { index, before, after } of changes) {
    const start = sharedStart(before, after);
    const end = sharedEnd(before, after, start);
    for (const number of [index - last, start, end]) write(number);
    for (const value of [before, after]) {
      const rest = value.subarray(start, value.length - end);
      write(rest.length);
      bytes.set(rest, at);
      at += rest.length;
    }
    last = index;
  }
  return bytes.slice(0, at);
}

function sharedStart(a: Uint8Array, b: Uint8Array): number {
  const max = Math.min(a.length, b.length);
  let length = 0;
  while (length < max && a[length] === b[length]) length++;
  return length;
}

function sharedEnd(a: Uint8Array, b: Uint8Array, start: number): number {
  const max = Math.min(a.length, b.length) - start;
  let length = 0;
  while (length < max && a[a.length - 1 - length] === b[b.length - 1 - length]) length++;
  return length;
}

/**
 * Decodes a set of changes and returns the changed leaves' values on the requested `side`, either before or after the
 * changes. `present` must return their current values, which are those of the opposite side.
 */
export function changedLeaves(changes: Uint8Array, side: "before" | "after", present: ReadLeaf): LeafValues {
  const found = new Map<number, Uint8Array | undefined>();
  let at = 0;
  const read = (): number => {
    let number = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = changes[at++];
      if (byte === undefined) throw damagedState("the stored changes of a batch are truncated");
      number += (byte % 128) * factor;
      if (byte < 128) return number;
    }
  };
  const rest = (): Uint8Array => {
    const length = read();
    at += length;
    return changes.subarray(at - length, at);
  };
  let index = 0;
  while (at < changes.length) {
    index += read();
    const start = read();
    const end = read();
    const before = rest();
    const after = rest();
    const [from, to] = side === "after" ? [before, after] : [after, before];
    const value = present(index) ?? EMPTY;
    if (Buffer.compare(value.subarray(start, value.length - end), from) !== 0) {
      throw damagedState(`leaf ${index} does not match the value that the batch wrote`);
    }
    found.set(index, joined(value.subarray(0, start), to, value.subarray(value.length - end)));
  }
  return found;
}

function joined(...parts: readonly Uint8Array[]): Uint8Array | undefined {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes.length === 0 ? undefined : bytes;
}
