import { rejectionIn, type LogRejection } from "../../../sdk/chain/logs/logRejection";
import { RelayerError } from "../../errors";
import { ResponseTooLargeError } from "../../http/httpRequest";
import { RpcError } from "../endpoints/rpc";

/** The HTTP statuses with which a gateway rejects a request without a JSON-RPC error. */
const REJECTED_STATUSES: ReadonlySet<unknown> = new Set([400, 413, 422]);
const OVERLOAD_STATUSES: ReadonlySet<unknown> = new Set([500, 502, 503, 504, "timeout"]);

/** Classifies the error that the runtime's RPC client throws for an `eth_getLogs` request. */
export function rejectionOf(error: unknown): LogRejection {
  if (error instanceof ResponseTooLargeError) return "results";
  if (error instanceof RpcError) return rejectionIn(error);
  if (!(error instanceof RelayerError)) return "failed";
  const { status } = error.context;
  if (status === 429) return "rate limit";
  if (REJECTED_STATUSES.has(status)) return "rejected";
  return OVERLOAD_STATUSES.has(status) ? "overload" : "failed";
}
