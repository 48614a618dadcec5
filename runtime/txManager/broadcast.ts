import { classifyRejection, minPriceOf, type BroadcastRejection } from "../../protocol/broadcastError";
import { type EndpointPool } from "../chain/endpoints/endpointPool";
import { RpcError } from "../chain/endpoints/rpc";
import { describeError } from "../errors";

/** The result of broadcasting a transaction. `kind` is `unavailable` if no endpoint responded. */
export interface Broadcast {
  readonly kind: "taken" | "unavailable" | Exclude<BroadcastRejection, "known">;
  /** The error messages from all endpoints, joined into one string. */
  readonly reason: string;
  /** The lowest minimum price that any transaction pool requested, in wei per gas. */
  readonly minPrice?: bigint;
}

interface BroadcastResponse extends Broadcast {
  readonly kind: Exclude<Broadcast["kind"], "unavailable">;
}

/**
 * Sends a signed transaction to every endpoint that is not paused. One acceptance is enough, unless a majority of the
 * responses reject it as underpriced.
 */
export async function broadcast(pool: EndpointPool, raw: string, signal: AbortSignal): Promise<Broadcast> {
  let responses: readonly BroadcastResponse[];
  try {
    responses = await pool.survey(
      async (endpoint): Promise<BroadcastResponse> => {
        try {
          await endpoint.ask("eth_sendRawTransaction", [raw], signal);
          return { kind: "taken", reason: "" };
        } catch (error) {
          if (error instanceof RpcError) return rejectionOf(error);
          throw error;
        }
      },
      signal,
      ({ kind }) => kind,
    );
  } catch (error) {
    signal.throwIfAborted();
    return { kind: "unavailable", reason: describeError(error) };
  }
  const kind = kindOf(responses);
  const reason = responses.flatMap((response) => (response.reason === "" ? [] : [response.reason])).join("; ");
  const named = responses.flatMap(({ minPrice }) => (minPrice === undefined ? [] : [minPrice]));
  // Use the lowest minimum, because one accepting pool is enough and no single pool should drive up the price.
  const minPrice = named.reduce<bigint | undefined>((a, b) => (a === undefined || b < a ? b : a), undefined);
  return { kind, reason, ...(minPrice !== undefined && { minPrice }) };
}

function rejectionOf(error: RpcError): BroadcastResponse {
  const kind = classifyRejection(error);
  if (kind === "known") return { kind: "taken", reason: "" };
  const minPrice = kind === "underpriced" ? minPriceOf(error) : undefined;
  return { kind, reason: error.message, ...(minPrice !== undefined && { minPrice }) };
}

/**
 * Combines the endpoints' responses into one result. A majority of `underpriced` responses takes priority, then any
 * acceptance, and then the most frequent rejection.
 */
function kindOf(responses: readonly BroadcastResponse[]): BroadcastResponse["kind"] {
  const counts = new Map<BroadcastResponse["kind"], number>();
  for (const { kind } of responses) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  if (2 * (counts.get("underpriced") ?? 0) > responses.length) return "underpriced";
  if (counts.has("taken")) return "taken";
  const [[mostCommon] = ["other" as const]] = [...counts].sort(([, a], [, b]) => b - a);
  return mostCommon;
}
