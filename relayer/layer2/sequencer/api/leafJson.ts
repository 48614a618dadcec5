import type { Leaf } from "../../../../protocol/layer2/ledger/leaves";
import { toJson } from "../../../../runtime/json";

/** A JSON value: addresses and bytes as hex, integers beyond 32 bits as decimals. */
export type JsonValue =
  | string
  | number
  | boolean
  | null
  | readonly JsonValue[]
  | { readonly [name: string]: JsonValue };

export const jsonOf = (value: unknown): JsonValue => toJson(value) as JsonValue;

/** JSON of a leaf with its index and all fields. */
export function leafJson(index: number, leaf: Leaf): JsonValue {
  return { index, ...(jsonOf(leaf) as { readonly [name: string]: JsonValue }) };
}
