/**
 * Unknown outcome of a transaction: it may still be sent, or have been sent. The message says why there is no answer.
 */
export class NoWalletResponseError extends Error {}

/** Hardhat's errors for a network that it cannot connect to, or whose answer is no JSON, such as a gateway's page. */
const NO_RESPONSE = /^HH1(08|10):/;
const LOST = /^(E(CONN|NOTFOUND|AI_AGAIN|HOST|NET|PIPE|TIMEDOUT)|UND_ERR|TIMEOUT$)/;

/** Explains why an endpoint did not answer; undefined for any other error. */
export function lostEndpoint(error: unknown): string | undefined {
  for (let cause = error; cause instanceof Error; cause = "parent" in cause ? cause.parent : cause.cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    if (typeof code === "string" && LOST.test(code)) return message === "" ? code : message;
    if (NO_RESPONSE.test(message) && !("parent" in cause && cause.parent instanceof Error)) return message;
  }
  return undefined;
}
