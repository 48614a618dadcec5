import { isAddress } from "ethers";
import { z } from "zod";

/** Largest integer that the store can hold. */
const INTEGER_MAX = (1n << 63n) - 1n;

export const uint64 = z
  .string()
  .regex(/^(0|[1-9][0-9]{0,19})$/, "give a decimal integer")
  .transform((value) => BigInt(value))
  .refine((value) => value <= INTEGER_MAX, "give at most 2^63 - 1");

/** An address with `0x`: ethers alone also accepts one without, which other code then fails on. */
export const address = z
  .string()
  .refine((value) => value.startsWith("0x") && isAddress(value), "give a 20-byte address, 0x-prefixed");

/** JSON form of a value: bigints become decimal strings. */
export type Json<T> = T extends bigint
  ? string
  : T extends readonly (infer E)[]
    ? Json<E>[]
    : T extends object
      ? { [K in keyof T]: Json<T[K]> }
      : T;

export function toJson<T>(value: T): Json<T> {
  if (typeof value === "bigint") return value.toString() as Json<T>;
  if (Array.isArray(value)) return value.map((each) => toJson<unknown>(each)) as Json<T>;
  if (typeof value !== "object" || value === null) return value as Json<T>;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, each]) => each !== undefined)
      .map(([name, each]) => [name, toJson<unknown>(each)]),
  ) as Json<T>;
}
