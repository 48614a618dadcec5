import { formatEther, type ErrorDescription } from "ethers";
import { findExplanation } from "../protocol/errorExplanations";
import { CONTRACT_NAMES, interfaceOf, type ArtifactSource } from "../deploy/contracts";
import { parseRevert, revertData } from "../protocol/revertData";
import { classifyRejection } from "../protocol/broadcastError";
import { CONTRACT_ERRORS } from "../protocol/allContractErrors";
import { oneLine } from "../sdk/printable";

/**
 * Formats the earliest time at which an action is possible: "now" if that time has been reached, and "from <time> on"
 * otherwise.
 */
export function fromWhenOn(earliest: bigint, now: bigint): string {
  return earliest <= now ? "now" : `from ${formatTime(earliest)} on`;
}

/**
 * Decodes revert data as a custom error of one of this project's contracts, or as a standard `Error(string)` or `Panic`
 * from any contract.
 */
async function revertOf(error: unknown, artifacts: ArtifactSource): Promise<ErrorDescription | undefined> {
  const data = revertData(error);
  if (data === undefined) return undefined;
  for (const name of CONTRACT_NAMES) {
    const known = parseRevert(interfaceOf((await artifacts(name)).abi), data);
    if (known !== null) return known;
  }
  return undefined;
}

function isDeclared({ name }: ErrorDescription): boolean {
  return name !== "Error" && name !== "Panic";
}

/**
 * Decodes a custom error declared by one of this project's contracts. Returns undefined for any other error, such as a
 * third-party token's revert string.
 */
export async function contractError(error: unknown, artifacts: ArtifactSource): Promise<ErrorDescription | undefined> {
  const reason = await revertOf(error, artifacts);
  return reason !== undefined && isDeclared(reason) ? reason : undefined;
}

/** Returns a readable explanation of why a call failed, or undefined if the reason is unknown. */
export async function explain(error: unknown, artifacts: ArtifactSource): Promise<string | undefined> {
  const reason = await revertOf(error, artifacts);
  if (reason !== undefined) return formatRevert(reason);
  const text = error instanceof Error ? error.message : String(error);
  if (classifyRejection({ message: text }) === "insufficientFunds") {
    return "The account has insufficient funds for the gas and the value. Send it some of the native token";
  }
  return undefined;
}

/**
 * Formats a decoded revert for the terminal. For example, `LaneFull(97, 2048)` becomes "Lane full (chainId 97, inFlight
 * 2048): <meaning>; <remedy>".
 */
export function formatRevert(error: ErrorDescription): string {
  if (!isDeclared(error)) return `reverted: ${oneLine(error.args.join(", "))}`;
  const words = error.name.replace(/([a-z0-9])([A-Z])/g, "$1 $2").toLowerCase();
  const values = error.fragment.inputs.map(({ name }, index) => `${name} ${formatValue(name, error.args[index])}`);
  const shown = values.length === 0 ? "" : ` (${values.join(", ")})`;
  const explained = findExplanation(CONTRACT_ERRORS, error.name);
  const text = `${words.charAt(0).toUpperCase()}${words.slice(1)}${shown}`;
  return explained === undefined ? text : `${text}: ${explained.join("; ")}`;
}

const TIMES = /^(timestamp|earliest|validUntil|deadline|latest|withdrawableAt|readyAt|from|until|dueAt|idleAt)$/;

function formatValue(name: string, value: unknown): string {
  if (typeof value === "bigint" && TIMES.test(name) && value > 1_000_000_000n) return formatTime(value);
  if (typeof value === "bigint" && name === "deposit") return `${formatEther(value)} native tokens`;
  return oneLine(String(value));
}

export function formatTime(seconds: bigint): string {
  if (seconds === 0n) return "never";
  return seconds > 8_640_000_000_000n ? `${seconds}` : new Date(Number(seconds) * 1_000).toISOString();
}
