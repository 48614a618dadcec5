import { isHexBytes } from "../../../protocol/hex";
import { RelayerError } from "../../errors";

const QUANTITY = /^0x[0-9a-f]{1,64}$/i;

function malformed(what: string, value: unknown): RelayerError {
  return new RelayerError("ENDPOINT_UNAVAILABLE", `malformed RPC response: ${what}`, {
    retriable: true,
    context: { value: String(value).slice(0, 80) },
  });
}

/** Parses a hexadecimal quantity from a JSON-RPC response. Leading zeros are accepted. */
export function quantity(value: unknown, what: string): bigint {
  if (typeof value !== "string" || !QUANTITY.test(value)) throw malformed(what, value);
  return BigInt(value);
}

/**
 * Validates hex bytes from a JSON-RPC response and returns them in lowercase. Also checks the length in bytes if one is
 * given.
 */
export function bytes(value: unknown, what: string, length?: number): string {
  if (typeof value !== "string" || !isHexBytes(value)) throw malformed(what, value);
  if (length !== undefined && value.length !== 2 + 2 * length) throw malformed(what, value);
  return value.toLowerCase();
}

export function fields(value: unknown, what: string): Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) throw malformed(what, value);
  return value as Readonly<Record<string, unknown>>;
}

export function list(value: unknown, what: string): readonly unknown[] {
  if (!Array.isArray(value)) throw malformed(what, value);
  return value;
}

/** Shortest hexadecimal form, as JSON-RPC requires. */
export function toQuantity(value: bigint): string {
  return `0x${value.toString(16)}`;
}
