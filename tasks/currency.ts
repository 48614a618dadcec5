import { formatEther, formatUnits, isError, decodeBytes32String, ZeroAddress } from "ethers";
import type { ContractTypes } from "../deploy/contracts";
import { openToken, openCOS } from "./openDeployment";
import { parseAmount } from "./parseValues";
import type { Session } from "./session";
import { TaskError } from "./taskError";

/** The most decimals that ethers can parse and format. */
const MAX_DECIMALS = 80n;

/** Parses and formats a token's amounts, using its decimals and symbol. */
export interface Unit {
  parse(key: string, value: string): bigint;
  show(amount: bigint): string;
}

/** BNB, or an ERC-20 token. */
export interface Currency extends Unit {
  /** The token's address, or the zero address for BNB. */
  readonly address: string;
}

/** Formats wei of COS for the terminal. */
export const showCOS = (amount: bigint): string => `${formatEther(amount)} COS`;

const unit = (symbol: string, decimals: bigint): Unit => ({
  parse: (key, value) => parseAmount(key, value, decimals, symbol),
  show: (amount) => `${formatUnits(amount, decimals)} ${symbol}`,
});

/**
 * Reads a token's symbol, which is either a string or, in some early tokens, a `bytes32`. Characters that could be used
 * to forge terminal output are replaced with `?`.
 */
export async function symbolOf(token: { symbol(): Promise<string> }): Promise<string> {
  const symbol = await token.symbol().catch((error: unknown) => {
    if (!isError(error, "BAD_DATA")) throw error;
    return decodeBytes32String(error.value as string);
  });
  return symbol.replace(/[^\p{L}\p{N}$+._-]/gu, "?").slice(0, 32);
}

/** @throws TaskError if the token reports more decimals than its amounts can be parsed or formatted with. */
export async function unitOf(token: ContractTypes["QSC"]): Promise<Unit> {
  const symbol = await symbolOf(token);
  const decimals = await token.decimals();
  if (decimals > MAX_DECIMALS) {
    throw new TaskError(
      `The token ${symbol} reports ${decimals} decimals, but at most ${MAX_DECIMALS} are supported. Check its address.`,
    );
  }
  return unit(symbol, decimals);
}

/** Resolves a currency from `BNB`, `COS`, the symbol of a bridgeable token (QSC), or a token address. */
export async function openCurrency(session: Session, name: string): Promise<Currency> {
  if (name === "BNB" || name === ZeroAddress) return { address: ZeroAddress, ...unit("BNB", 18n) };
  const token = await openToken(session, name === "COS" ? await (await openCOS(session)).cos.getAddress() : name);
  return { address: await token.getAddress(), ...(await unitOf(token)) };
}

/**
 * Returns a function that formats a token's amounts. It falls back to base units, because ERC-20 makes the symbol and
 * the decimals optional, and a payment must not depend on them.
 */
export function formatterOf(session: Session, token: string): Promise<Unit["show"]> {
  return openCurrency(session, token).then(
    ({ show }) => show,
    () => (amount) => `${amount} units of ${token}`,
  );
}
