/** Thrown when it is unknown whether a transaction was or will be sent. The message says why there was no response. */
export class NoWalletResponseError extends Error {}

/**
 * Matches Hardhat's errors for an unreachable network and for a response that is not JSON, such as a proxy's error
 * page.
 */
const NO_RESPONSE = /^HH1(08|10):/;
const LOST = /^(E(CONN|NOTFOUND|AI_AGAIN|HOST|NET|PIPE|TIMEDOUT)|UND_ERR|TIMEOUT$)/;

/** Returns the reason why an RPC endpoint did not respond, or undefined for any other error. */
export function lostEndpoint(error: unknown): string | undefined {
  for (let cause = error; cause instanceof Error; cause = "parent" in cause ? cause.parent : cause.cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    if (typeof code === "string" && LOST.test(code)) return message === "" ? code : message;
    if (NO_RESPONSE.test(message) && !("parent" in cause && cause.parent instanceof Error)) return message;
  }
  return undefined;
}
