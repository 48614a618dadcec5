import { isAddress } from "ethers";
import * as z from "zod";

/** Largest integer that the store can hold. */
const INTEGER_MAX = (1n << 63n) - 1n;

export const uint64 = z
  .string()
  .regex(/^(0|[1-9][0-9]{0,19})$/, "expected a decimal integer")
  .transform((value) => BigInt(value))
  .refine((value) => value <= INTEGER_MAX, "must be at most 2^63 - 1");

/**
 * Clamps the end of a range to the largest integer that the store can hold. Use it when a client chose the start of the
 * range.
 */
export const storable = (end: bigint): bigint => (end < INTEGER_MAX ? end : INTEGER_MAX);

/** Schema for a URL parameter that is an integer from 0 to `max`. */
export const wholeNumber = (max: number) =>
  z
    .string()
    .regex(/^[0-9]{1,10}$/, "expected a whole number")
    .transform(Number)
    .refine((value) => value <= max, `must be at most ${max}`);

/** Schema for 0x-prefixed lowercase hex of exactly `length` bytes. */
export const lowercaseHex = (length: number) =>
  z.string().regex(new RegExp(`^0x[0-9a-f]{${2 * length}}$`), `expected ${length} bytes of lowercase hex`);

/** Schema for a 0x-prefixed address. ethers alone also accepts addresses without the prefix, which break other code. */
export const address = z
  .string()
  .refine(
    (value) => value.startsWith("0x") && isAddress(value),
    "expected a 0x-prefixed 20-byte address, in lowercase or with a valid checksum",
  );

/** JSON form of a value: bigints become decimal strings, bytes hex. */
export type Json<T> = T extends bigint | Uint8Array
  ? string
  : T extends readonly (infer E)[]
    ? Json<E>[]
    : T extends object
      ? { [K in keyof T]: Json<T[K]> }
      : T;

export function toJson<T>(value: T): Json<T> {
  if (typeof value === "bigint") return value.toString() as Json<T>;
  if (value instanceof Uint8Array) return `0x${Buffer.from(value).toString("hex")}` as Json<T>;
  if (Array.isArray(value)) return value.map((each) => toJson<unknown>(each)) as Json<T>;
  if (typeof value !== "object" || value === null) return value as Json<T>;
  const json: Record<string, unknown> = {};
  for (const name of Object.keys(value)) {
    const each: unknown = value[name as keyof T];
    if (each !== undefined) json[name] = toJson(each);
  }
  return json as Json<T>;
}
