import { classifyRefusal, minPriceOf, type BroadcastRefusal } from "./broadcastError";
import { type EndpointPool } from "../chain/endpoints/endpointPool";
import { RpcError } from "../chain/endpoints/rpc";
import { describeError } from "../errors";

/** Result of broadcasting a transaction; `silent` if no endpoint answered. */
export interface Broadcast {
  readonly kind: "taken" | "silent" | Exclude<BroadcastRefusal, "known">;
  /** Answers of all endpoints. */
  readonly reason: string;
  /** Lowest price that a pool asked for, in wei per gas, if any did. */
  readonly minPrice?: bigint;
}

interface Answer extends Broadcast {
  readonly kind: Exclude<Broadcast["kind"], "silent">;
}

/** Sends a signed transaction to every endpoint. One acceptance is enough, unless most call the price too low. */
export async function broadcast(pool: EndpointPool, raw: string, signal: AbortSignal): Promise<Broadcast> {
  let answers: readonly Answer[];
  try {
    answers = await pool.survey(
      async (endpoint): Promise<Answer> => {
        try {
          await endpoint.ask("eth_sendRawTransaction", [raw], signal);
          return { kind: "taken", reason: "" };
        } catch (error) {
          if (error instanceof RpcError) return refusalOf(error);
          throw error;
        }
      },
      signal,
      ({ kind }) => kind,
    );
  } catch (error) {
    signal.throwIfAborted();
    return { kind: "silent", reason: describeError(error) };
  }
  const kind = kindOf(answers);
  const reason = answers.flatMap((answer) => (answer.reason === "" ? [] : [answer.reason])).join("; ");
  const named = answers.flatMap(({ minPrice }) => (minPrice === undefined ? [] : [minPrice]));
  // The lowest one: a single accepting pool is enough, and no single pool can drive up the price.
  const minPrice = named.reduce<bigint | undefined>((a, b) => (a === undefined || b < a ? b : a), undefined);
  return { kind, reason, ...(minPrice !== undefined && { minPrice }) };
}

function refusalOf(error: RpcError): Answer {
  const kind = classifyRefusal(error);
  if (kind === "known") return { kind: "taken", reason: "" };
  const minPrice = kind === "underpriced" ? minPriceOf(error) : undefined;
  return { kind, reason: error.message, ...(minPrice !== undefined && { minPrice }) };
}

/** The most frequent result; but one acceptance outweighs rejections unless more than half call it underpriced. */
function kindOf(answers: readonly Answer[]): Answer["kind"] {
  const counts = new Map<Answer["kind"], number>();
  for (const { kind } of answers) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  if (2 * (counts.get("underpriced") ?? 0) > answers.length) return "underpriced";
  if (counts.has("taken")) return "taken";
  const [[mostCommon] = ["other" as const]] = [...counts].sort(([, a], [, b]) => b - a);
  return mostCommon;
}
