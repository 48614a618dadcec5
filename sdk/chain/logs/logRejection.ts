import { lostEndpoint, nodeErrorOf, type NodeError } from "../rpcErrors";

/**
 * Why an endpoint did not return logs.
 * - `rate limit`: the same request will succeed later.
 * - `pruned`: the node no longer has the oldest block of the range.
 * - `results`: the response would be too large, so fewer blocks are needed.
 * - `overload`: an HTTP error or a timeout, which either the request's size or the endpoint's load may have caused.
 * - `rejected`: any other error response. The request may exceed a limit on blocks, addresses or topics.
 * - `failed`: there was no usable response, and a smaller request will not help.
 */
export type LogRejection = "rate limit" | "pruned" | "results" | "overload" | "rejected" | "failed";

/** The last phrase is that of ethers, after it has repeated a request that got HTTP 429. */
const RATE_LIMIT = /rate.?limit|request (rate|count)|too many requests|per second|\/sec|capacity|maximum retry limit/i;
const PRUNED =
  /prun|archive request|history has expired|failed to get logs for block|pebble: not found|data before .* is not available/i;
const RESULTS = /results|response size|too many logs/i;
/** The error code for pruned history (EIP-4444). */
const PRUNED_CODE = 4_444;
/** Matches a decimal number such as `5000`, `10,000` or `2K`. */
const NUMBER = /\b(\d+(?:,\d{3})*)(k?)\b/gi;

/**
 * Classifies a node's error for an `eth_getLogs` request. Every provider words its errors differently, so a recognized
 * message only saves requests. An unknown message counts as `rejected`, and the pager then finds the limit by trial.
 */
export function rejectionIn({ code, message }: NodeError): LogRejection {
  if (code === 429 || RATE_LIMIT.test(message)) return "rate limit";
  if (code === PRUNED_CODE || PRUNED.test(message)) return "pruned";
  return RESULTS.test(message) ? "results" : "rejected";
}

/**
 * Returns true if a provider of ethers or Hardhat got no response to a request for logs. A timeout or a proxy's error
 * page does not count, because it may mean that the request is too large.
 */
export function isUnanswered(error: unknown): boolean {
  const lost = lostEndpoint(error);
  return lost !== undefined && !/time.?out|^HH110/i.test(lost);
}

/** Classifies the error that a provider of ethers or Hardhat throws for a request for logs. */
export const providerRejection = (error: unknown): LogRejection =>
  isUnanswered(error) ? "failed" : rejectionIn(nodeErrorOf(error));

/** Returns the number of blocks that an error seems to allow in one request. It may be wrong. */
export function statedBlocks(error: unknown): number | undefined {
  const { message } = nodeErrorOf(error);
  if (!/range|blocks/i.test(message)) return undefined;
  const numbers = Array.from(message.matchAll(NUMBER), ([, digits = "", thousands]) => {
    return Number(digits.replaceAll(",", "")) * (thousands === "" ? 1 : 1_000);
  });
  // The others are the size of the rejected request, or block numbers.
  const smallest = Math.min(...numbers.filter((number) => number > 1));
  return smallest === Infinity ? undefined : smallest;
}
