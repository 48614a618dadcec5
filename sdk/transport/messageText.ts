/**
 * The maximum length of a peer message, in characters. It is twice the size of the largest `hello` message, which
 * contains two states of 1 KB with 16 signatures each.
 */
export const MAX_MESSAGE_CHARACTERS = 32_768;

/** Serializes a value as JSON for sending or storage. Bigints are written as decimal strings. */
export function toText(value: object): string {
  return JSON.stringify(value, (_, each: unknown) => (typeof each === "bigint" ? each.toString() : each));
}
