import { readFile } from "node:fs/promises";
import { isAddress, getAddress, parseUnits, formatUnits, isHexString, dataSlice } from "ethers";
import * as z from "zod";
import { httpUrlProblem } from "../runtime/secretUrl";
import { TaskError } from "./taskError";

/**
 * Checks that a parameter is an HTTP or HTTPS URL, and returns it unchanged.
 * @param problemOf Pass `publicUrlProblem` for a URL that is published or printed.
 */
export const parseUrl = (key: string, url: string, problemOf = httpUrlProblem): string =>
  requireUrl(`--${key}`, url, problemOf);

/** Like `parseUrl`, for a URL from any `source`. The error quotes only a bare name, which cannot contain a secret. */
export function requireUrl(source: string, url: string, problemOf = httpUrlProblem): string {
  const problem = problemOf(url);
  if (problem === undefined) return url;
  const quoted = /^([a-z]+:\/\/)?[a-z.-]+$/.test(url) ? ` ${url}` : "";
  throw new TaskError(`${source}${quoted}: not a URL that can be used. ${problem}.`);
}

export function parseAccount(key: string, value: string): string {
  if (!isAddress(value)) {
    throw new TaskError(
      `--${key} ${value}: not an address. Check that it has 40 hex digits and a valid checksum (letter case).`,
    );
  }
  return getAddress(value);
}

export function parseWhole(key: string, value: string): bigint {
  if (!/^\d+$/.test(value)) throw new TaskError(`--${key} ${value}: not a whole number`);
  return BigInt(value);
}

/** Parses a time given as Unix seconds or in ISO 8601 format with a time zone, and returns Unix seconds. */
export function parseTime(key: string, value: string): bigint {
  if (/^\d{1,11}$/.test(value)) return BigInt(value);
  const [, day] = /^(\d{4}-\d{2}-\d{2})T.*(Z|[+-]\d{2}:\d{2})$/.exec(value) ?? [];
  // `Date.parse` alone would turn February 30 into a day in March.
  const milliseconds = z.iso.date().safeParse(day).success ? Date.parse(value) : Number.NaN;
  if (Number.isNaN(milliseconds)) {
    throw new TaskError(
      `--${key} ${value}: not a valid time. Use Unix seconds or a time with a zone, such as 2027-01-31T12:00:00Z.`,
    );
  }
  return BigInt(Math.floor(milliseconds / 1_000));
}

/** Parses a chain ID. It must be nonzero and fit in the 64 bits that the message formats allow. */
export function parseChainId(key: string, value: string): bigint {
  const chainId = parseWhole(key, value);
  if (chainId === 0n || chainId >= 1n << 64n) {
    throw new TaskError(`--${key} ${value}: a chain ID must be between 1 and 2^64 - 1.`);
  }
  return chainId;
}

export function parseNumber(key: string, value: string): bigint {
  const number = parseWhole(key, value);
  if (number === 0n) throw new TaskError(`--${key} 0: the value must be at least 1.`);
  return number;
}

/** Parses a percentage such as "2.5" into basis points. Throws if it exceeds `max` basis points. */
export function parseBps(key: string, value: string, max = 10_000n): bigint {
  if (!/^\d{1,3}(\.\d{1,2})?$/.test(value)) {
    throw new TaskError(`--${key} ${value}: not a percentage. Use a number with at most two decimals, such as 2.5.`);
  }
  const bps = parseUnits(value, 2);
  if (bps > max) throw new TaskError(`--${key} ${value}: at most ${formatUnits(max, 2)} percent is allowed.`);
  return bps;
}

/** Parses a decimal token amount such as "12.5" into the token's base units. */
export function parseAmount(key: string, value: string, decimals: bigint | number): bigint {
  if (!/^\d+(\.\d+)?$/.test(value)) {
    throw new TaskError(`--${key} ${value}: not an amount. Use a decimal number, such as 12.5.`);
  }
  try {
    return parseUnits(value, decimals);
  } catch (cause) {
    throw new TaskError(`--${key} ${value}: too many digits. The token has ${decimals} decimals.`, cause);
  }
}

/** Validates `--id`, and returns the source and target chain IDs, which are encoded at the start of a message ID. */
export function parseMessageId(id: string): readonly [source: bigint, target: bigint] {
  if (!isHexString(id, 32)) throw new TaskError(`--id ${id}: a message ID must be 32 bytes of hex, starting with 0x.`);
  return [BigInt(dataSlice(id, 0, 8)), BigInt(dataSlice(id, 8, 16))];
}

/** Reads the file at the path given by the CLI parameter `key`. */
export function fileAt(key: string, path: string): Promise<Buffer> {
  return readFile(path).catch((cause: unknown) => {
    throw new TaskError(`--${key} ${path}: the file cannot be read. Check its path and permissions.`, cause);
  });
}
