import { EVM_FAILURE } from "../../protocol/evmFailure";
import { oneLine } from "../printable";

/**
 * Matches Hardhat's errors for an unreachable network and for a response that is not JSON, such as a proxy's error
 * page.
 */
const NO_RESPONSE = /^HH1(08|10):/;
const LOST = /^(E(CONN|NOTFOUND|AI_AGAIN|HOST|NET|PIPE|TIMEDOUT)|UND_ERR|TIMEOUT$)/;

/** Returns the reason why an RPC endpoint did not respond, or undefined for any other error. */
export function lostEndpoint(error: unknown): string | undefined {
  for (let cause = error; cause instanceof Error; cause = "parent" in cause ? cause.parent : cause.cause) {
    const { code, message } = cause as Error & { readonly code?: unknown };
    if (typeof code === "string" && LOST.test(code)) return message === "" ? code : message;
    if (NO_RESPONSE.test(message) && !("parent" in cause && cause.parent instanceof Error)) {
      return oneLine(message.replaceAll("\n", " "));
    }
  }
  return undefined;
}

/** An error as the node reported it. `code` is the JSON-RPC error code, and is absent if the node sent no error. */
export interface NodeError {
  readonly code?: number;
  readonly message: string;
}

/** Extracts the node's original error, which libraries wrap in their own errors. */
export function nodeErrorOf(error: unknown): NodeError {
  const wrapper = error as {
    readonly error?: unknown;
    readonly info?: { readonly error?: unknown };
    readonly code?: unknown;
    readonly shortMessage?: string;
    readonly message?: string;
  };
  const inner = wrapper.error ?? wrapper.info?.error;
  if (inner != null) return nodeErrorOf(inner);
  // The full message of an ethers error contains the request's URL, which may have an API key.
  const message = String(wrapper.shortMessage ?? wrapper.message ?? error);
  return typeof wrapper.code === "number" ? { code: wrapper.code, message: oneLine(message) } : { message };
}

/**
 * Returns true if the contract or the account caused an error, so that repeating the request cannot help. Any other
 * error may pass, or come from a node that does not have the block yet.
 */
export function isRejectedCall(error: unknown): boolean {
  const { message } = nodeErrorOf(error);
  return EVM_FAILURE.test(message) || /funds|allowance/i.test(message);
}
