import { formatUnits, isHexString, dataSlice } from "ethers";
import { parseAddress } from "../protocol/input/address";
import * as amounts from "../protocol/input/amount";
import * as durations from "../protocol/input/duration";
import { InputError, tryParse } from "../protocol/input/inputError";
import * as times from "../protocol/input/time";
import { httpUrlProblem, publicUrlProblem } from "../runtime/secretUrl";
import { TaskError } from "./taskError";
import { oneLine } from "../sdk/printable";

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

/** Parses `--peer-urls`, a comma-separated list of validators' public URLs. */
export function parsePeerUrls(list: string): readonly string[] {
  const peerUrls = list.split(",").map((peerUrl) => peerUrl.trim().replace(/\/$/, ""));
  for (const peerUrl of peerUrls) {
    const problem = publicUrlProblem(peerUrl);
    if (problem !== undefined) throw new TaskError(`--peer-urls: an entry is not an http URL. ${problem}.`);
  }
  return peerUrls;
}

/** Applies a parser of `protocol/input` to a flag, and names the flag in its error. */
export function parseFlag<Value>(key: string, value: string, parse: (text: string) => Value): Value {
  const result = tryParse(() => parse(value));
  if (!(result instanceof InputError)) return result;
  // A private key is sometimes pasted where its address belongs.
  const quoted = /[\da-f]{64}/i.test(value) ? "" : ` ${oneLine(value)}`;
  throw new TaskError(`--${key}${quoted}: ${result.message}`);
}

export const parseAccount = (key: string, value: string): string => parseFlag(key, value, parseAddress);

/** Parses a quantity without decimals. */
export const parseWhole = (key: string, value: string): bigint => parseFlag(key, value, amounts.parseWhole);

/** Parses an ID or an index. */
export const parseId = (key: string, value: string): bigint => parseFlag(key, value, amounts.parseId);

/** Parses a time given as Unix seconds or in ISO 8601 format with a time zone, and returns Unix seconds. */
export const parseTime = (key: string, value: string): bigint => parseFlag(key, value, times.parseTime);

/** Parses a duration such as `7d` into `unit`, which is also the unit of a bare number. */
export const parseDuration = (key: string, value: string, unit: durations.TimeUnit = "seconds"): bigint =>
  parseFlag(key, value, (text) => durations.parseDuration(text, unit));

/** Parses a chain ID. It must be nonzero and fit in the 64 bits that the message formats allow. */
export function parseChainId(key: string, value: string): bigint {
  const chainId = parseId(key, value);
  if (chainId === 0n || chainId >= 1n << 64n) {
    throw new TaskError(`--${key} ${value}: a chain ID must be between 1 and 2^64 - 1.`);
  }
  return chainId;
}

/** Parses a value that must be at least 1. By default, it is an ID. */
export function parseNumber(key: string, value: string, parse = parseId): bigint {
  const number = parse(key, value);
  if (number === 0n) throw new TaskError(`--${key} 0: the value must be at least 1.`);
  return number;
}

/** Parses a percentage such as "2.5" into basis points. Throws if it exceeds `max` basis points. */
export function parseBps(key: string, value: string, max = 10_000n): bigint {
  const bps = parseFlag(key, value, (text) => amounts.parsePercent(text, 2));
  if (bps > max) throw new TaskError(`--${key} ${value}: at most ${formatUnits(max, 2)} percent is allowed.`);
  return bps;
}

/** Parses a token amount such as "12.5" into the token's base units. The amount may end with `symbol`. */
export function parseAmount(key: string, value: string, decimals: bigint | number, symbol?: string): bigint {
  return parseFlag(key, value, (text) => amounts.parseAmount(text, { decimals: Number(decimals), symbol }));
}

/** Validates `--id`, and returns the source and target chain IDs, which are encoded at the start of a message ID. */
export function parseMessageId(id: string): readonly [source: bigint, target: bigint] {
  if (!isHexString(id, 32)) throw new TaskError(`--id ${id}: a message ID must be 32 bytes of hex, starting with 0x.`);
  return [BigInt(dataSlice(id, 0, 8)), BigInt(dataSlice(id, 8, 16))];
}
