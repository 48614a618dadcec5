import { RelayerError } from "../../errors";
import { ResponseTooLargeError } from "../../http/httpRequest";
import { RpcError } from "../endpoints/rpc";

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

const RATE_LIMIT = /rate.?limit|request (rate|count)|too many requests|per second|\/sec|capacity/i;
const PRUNED =
  /prun|archive request|history has expired|failed to get logs for block|pebble: not found|data before .* is not available/i;
const RESULTS = /results|response size|too many logs/i;
/** The error code for pruned history (EIP-4444). */
const PRUNED_CODE = 4_444;
/** The HTTP statuses with which a gateway rejects a request without a JSON-RPC error. */
const REJECTED_STATUSES: ReadonlySet<unknown> = new Set([400, 413, 422]);
const OVERLOAD_STATUSES: ReadonlySet<unknown> = new Set([500, 502, 503, 504, "timeout"]);

/**
 * Classifies the error of an `eth_getLogs` request. Every provider words its errors differently, so a recognized
 * message only saves requests. An unknown message counts as `rejected`, and the reader then finds the limit by trial.
 */
export function rejectionOf(error: unknown): LogRejection {
  if (error instanceof ResponseTooLargeError) return "results";
  if (error instanceof RpcError) {
    const { code, message } = error;
    if (code === 429 || RATE_LIMIT.test(message)) return "rate limit";
    if (code === PRUNED_CODE || PRUNED.test(message)) return "pruned";
    return RESULTS.test(message) ? "results" : "rejected";
  }
  if (!(error instanceof RelayerError)) return "failed";
  const { status } = error.context;
  if (status === 429) return "rate limit";
  if (REJECTED_STATUSES.has(status)) return "rejected";
  return OVERLOAD_STATUSES.has(status) ? "overload" : "failed";
}
