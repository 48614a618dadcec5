import { decodeBytes32String, formatUnits, isError, parseUnits } from "ethers";
import type { ContractTypes } from "../../deploy/contracts";
import { TaskError } from "../taskError";

/** "12.5" of a token with its decimals. */
export function parseAmount(key: string, value: string, decimals: bigint | number): bigint {
  if (!/^\d+(\.\d+)?$/.test(value)) throw new TaskError(`--${key} ${value}: not an amount such as 12.5`);
  try {
    return parseUnits(value, decimals);
  } catch (cause) {
    throw new TaskError(`--${key} ${value}: the token has ${decimals} decimals`, cause);
  }
}

/** A token's amounts, read and shown in its own unit. */
export interface Unit {
  parse(key: string, value: string): bigint;
  show(amount: bigint): string;
}

/** Reads a token's symbol: a string, or a word of 32 bytes, as early tokens have it. Signs that could forge a line of output become `?`. */
export async function symbolOf(token: ContractTypes["QSC"]): Promise<string> {
  const symbol = await token.symbol().catch((error: unknown) => {
    if (!isError(error, "BAD_DATA")) throw error;
    return decodeBytes32String(error.value as string);
  });
  return symbol.replace(/[^\p{L}\p{N}$+._-]/gu, "?").slice(0, 32);
}

export async function unitOf(token: ContractTypes["QSC"]): Promise<Unit> {
  const [decimals, symbol] = [await token.decimals(), await symbolOf(token)];
  return {
    parse: (key, value) => parseAmount(key, value, decimals),
    show: (amount) => `${formatUnits(amount, decimals)} ${symbol}`,
  };
}
