import { readFile } from "node:fs/promises";
import { isAddress, getAddress, parseUnits, formatUnits, isHexString, dataSlice } from "ethers";
import { TaskError } from "./taskError";

/** An HTTP address, as it was given. */
export function parseUrl(key: string, url: string): string {
  if (URL.canParse(url) && /^https?:/i.test(url)) return url;
  throw new TaskError(`--${key} ${url}: not a URL. Use an HTTP or HTTPS URL, such as https://node.example`);
}

export function parseAccount(key: string, value: string): string {
  if (!isAddress(value))
    throw new TaskError(
      `--${key} ${value}: not an address. Check that it has 40 hex digits and a valid checksum (letter case).`,
    );
  return getAddress(value);
}

export function parseWhole(key: string, value: string): bigint {
  if (!/^\d+$/.test(value)) throw new TaskError(`--${key} ${value}: not a whole number`);
  return BigInt(value);
}

/** Unix seconds, or a time with its zone. */
export function parseTime(key: string, value: string): bigint {
  if (/^\d{1,11}$/.test(value)) return BigInt(value);
  const milliseconds = /^\d{4}-\d{2}-\d{2}T.*(Z|[+-]\d{2}:\d{2})$/.test(value) ? Date.parse(value) : Number.NaN;
  if (Number.isNaN(milliseconds)) {
    throw new TaskError(
      `--${key} ${value}: not a valid time. Use Unix seconds or a time with a zone, such as 2027-01-31T12:00:00Z.`,
    );
  }
  return BigInt(Math.floor(milliseconds / 1_000));
}

/** A chain id that fits the formats. */
export function parseChainId(key: string, value: string): bigint {
  const chainId = parseWhole(key, value);
  if (chainId === 0n || chainId >= 1n << 64n)
    throw new TaskError(`--${key} ${value}: a chain ID must be between 1 and 2^64 - 1.`);
  return chainId;
}

export function parseNumber(key: string, value: string): bigint {
  const number = parseWhole(key, value);
  if (number === 0n) throw new TaskError(`--${key} 0: the value must be at least 1.`);
  return number;
}

/** "2.5" percent as basis points, up to `max` of them. */
export function parseBps(key: string, value: string, max = 10_000n): bigint {
  if (!/^\d{1,3}(\.\d{1,2})?$/.test(value))
    throw new TaskError(`--${key} ${value}: not a percentage. Use a number with at most two decimals, such as 2.5.`);
  const bps = parseUnits(value, 2);
  if (bps > max) throw new TaskError(`--${key} ${value}: at most ${formatUnits(max, 2)} percent is allowed.`);
  return bps;
}

/** "12.5" of a token with its decimals. */
export function parseAmount(key: string, value: string, decimals: bigint | number): bigint {
  if (!/^\d+(\.\d+)?$/.test(value))
    throw new TaskError(`--${key} ${value}: not an amount. Use a decimal number, such as 12.5.`);
  try {
    return parseUnits(value, decimals);
  } catch (cause) {
    throw new TaskError(`--${key} ${value}: too many digits. The token has ${decimals} decimals.`, cause);
  }
}

/** Reads `--id`. A message's id begins with the chains that it goes from and to. */
export function parseMessageId(id: string): readonly [source: bigint, target: bigint] {
  if (!isHexString(id, 32)) throw new TaskError(`--id ${id}: a message ID must be 32 bytes of hex, starting with 0x.`);
  return [BigInt(dataSlice(id, 0, 8)), BigInt(dataSlice(id, 8, 16))];
}

/** Reads the file that a parameter names. */
export function fileAt(key: string, path: string): Promise<Buffer> {
  return readFile(path).catch((cause: unknown) => {
    throw new TaskError(`--${key} ${path}: the file cannot be read. Check its path and permissions.`, cause);
  });
}
