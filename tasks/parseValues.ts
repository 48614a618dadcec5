import { isAddress, getAddress } from "ethers";
import { TaskError } from "./taskError";

/** An HTTP address, as it was given. */
export function parseUrl(key: string, url: string): string {
  if (URL.canParse(url) && /^https?:/i.test(url)) return url;
  throw new TaskError(`--${key} ${url}: not a URL such as https://node.example`);
}

export function parseAccount(key: string, value: string): string {
  if (!isAddress(value)) throw new TaskError(`--${key} ${value}: not an address; check its 40 digits and their case`);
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
    throw new TaskError(`--${key} ${value}: neither Unix seconds nor a time such as 2027-01-31T12:00:00Z`);
  }
  return BigInt(Math.floor(milliseconds / 1_000));
}

/** A chain id that fits the formats. */
export function parseChainId(key: string, value: string): bigint {
  const chainId = parseWhole(key, value);
  if (chainId === 0n || chainId >= 1n << 64n) throw new TaskError(`--${key} ${value}: not a chain id`);
  return chainId;
}
