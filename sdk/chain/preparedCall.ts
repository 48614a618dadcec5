import type { AnyAbi, Bytes, Integer } from "../../protocol/contractAbi";
import { findExplanation, type ErrorExplanations } from "../../protocol/errorExplanations";
import { parseRevert, revertData } from "../../protocol/revertData";
import { SdkError } from "../errors";

/**
 * Matches the error messages with which nodes report that a sender has insufficient funds. The second wording is
 * Hardhat's.
 */
export const UNFUNDED = /insufficient funds|doesn't have enough funds/i;

/** The ERC-20 allowance that a call needs, because the called contract transfers tokens from the sender. */
export interface TokenApproval {
  readonly kind: "erc20";
  /** The token's address. */
  readonly token: string;
  /** The contract that transfers the tokens. */
  readonly spender: string;
  /** The required allowance, in the token's smallest unit. */
  readonly amount: bigint;
}

/** The ERC-1155 approval that a call needs, because the called contract transfers items from the sender. */
export interface ItemApproval {
  readonly kind: "erc1155";
  /** The address of the ERC-1155 contract. */
  readonly token: string;
  /** The contract that transfers the items. It is approved for all of the sender's items. */
  readonly spender: string;
}

/** An ERC-2612 signature that grants an allowance within the call that uses it, which saves a transaction. */
export interface Permit {
  /** When the permit expires, in Unix seconds. */
  readonly deadline: Integer;
  /** The signature's recovery ID: 27 or 28. */
  readonly v: Integer;
  /** The signature's first 32 bytes. */
  readonly r: Bytes;
  /** The signature's second 32 bytes. */
  readonly s: Bytes;
}

/** The ABIs and explanations that are needed to decode and describe the errors of a group of contracts. */
export interface KnownErrors {
  /** The ABIs of the called contract, and of the contracts whose errors it passes on. */
  readonly abis: readonly AnyAbi[];
  /** The meaning and remedy of each error. */
  readonly catalogue: ErrorExplanations;
}

/**
 * A transaction that a client has validated and encoded, but not sent. Send it with `sendCall`, or grant the approval
 * yourself and pass `to`, `data` and `value` to any wallet. In that case, check that the wallet is connected to the
 * client's chain, because a value that is sent to the same address on another chain is lost.
 */
export interface PreparedCall {
  /** The address of the contract to call. */
  readonly to: string;
  /** The calldata, as a hex string. */
  readonly data: string;
  /** The amount of the native token to send, in wei. */
  readonly value: bigint;
  /** The approval that the sender must have granted before the call, if any. */
  readonly approval?: TokenApproval | ItemApproval;
  /** The errors that the call can revert with. Pass them to `decodeRevert`. */
  readonly errors: KnownErrors;
}

/**
 * Creates the `CHAIN_REVERTED` error for a contract error. Clients also throw it when they can tell from the arguments
 * that a call would revert, so that callers handle both cases in the same way.
 */
export function revertError(
  { catalogue }: KnownErrors,
  error: string,
  args: readonly unknown[] = [],
  cause?: unknown,
): SdkError {
  const [means, remedy] = findExplanation(catalogue, error) ?? [];
  const explanation = means === undefined ? {} : { means, remedy, message: means };
  return new SdkError("CHAIN_REVERTED", { context: { error, args: [...args], ...explanation }, cause });
}

/**
 * Converts an error from a provider or wallet into a `CHAIN_REVERTED` error. Its `context` has the name of the
 * contract's error in `error`, its arguments in `args`, and an explanation in `means` and `remedy`. The name is
 * `unknown` if none of the ABIs declares the error.
 *
 * @param errors The `errors` of the prepared call that failed.
 * @returns Undefined if the error has no revert data, for example because the connection failed.
 */
export function decodeRevert(cause: unknown, errors: KnownErrors): SdkError | undefined {
  const data = revertData(cause);
  if (data === undefined) return undefined;
  for (const abi of errors.abis) {
    const parsed = parseRevert(abi.dynamic, data);
    if (parsed !== null) return revertError(errors, parsed.name, parsed.args, cause);
  }
  return revertError(errors, "unknown", [], cause);
}

/** Returns the name of the contract's error if `error` is a `CHAIN_REVERTED` error, and undefined otherwise. */
export function revertName(error: unknown): string | undefined {
  return error instanceof SdkError && error.code === "CHAIN_REVERTED" ? `${error.context.error}` : undefined;
}
