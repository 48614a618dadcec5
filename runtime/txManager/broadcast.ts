import { classifyRejection, minPriceOf, type BroadcastRejection } from "./broadcastError";
import { type EndpointPool } from "../chain/endpoints/endpointPool";
import { RpcError } from "../chain/endpoints/rpc";
import { describeError } from "../errors";

/** Result of broadcasting a transaction; `unavailable` if no endpoint answered. */
export interface Broadcast {
  readonly kind: "taken" | "unavailable" | Exclude<BroadcastRejection, "known">;
  /** Answers of all endpoints. */
  readonly reason: string;
  /** Lowest price that a pool asked for, in wei per gas, if any did. */
  readonly minPrice?: bigint;
}

interface BroadcastResponse extends Broadcast {
  readonly kind: Exclude<Broadcast["kind"], "unavailable">;
}

/** Sends a signed transaction to every endpoint. One acceptance is enough, unless most call the price too low. */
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
  // The lowest one: a single accepting pool is enough, and no single pool can drive up the price.
  const minPrice = named.reduce<bigint | undefined>((a, b) => (a === undefined || b < a ? b : a), undefined);
  return { kind, reason, ...(minPrice !== undefined && { minPrice }) };
}

function rejectionOf(error: RpcError): BroadcastResponse {
  const kind = classifyRejection(error);
  if (kind === "known") return { kind: "taken", reason: "" };
  const minPrice = kind === "underpriced" ? minPriceOf(error) : undefined;
  return { kind, reason: error.message, ...(minPrice !== undefined && { minPrice }) };
}

/** The most frequent result; but one acceptance outweighs rejections unless more than half call it underpriced. */
function kindOf(responses: readonly BroadcastResponse[]): BroadcastResponse["kind"] {
  const counts = new Map<BroadcastResponse["kind"], number>();
  for (const { kind } of responses) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  if (2 * (counts.get("underpriced") ?? 0) > responses.length) return "underpriced";
  if (counts.has("taken")) return "taken";
  const [[mostCommon] = ["other" as const]] = [...counts].sort(([, a], [, b]) => b - a);
  return mostCommon;
}
