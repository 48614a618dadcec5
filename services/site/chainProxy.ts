import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { answerText, httpRequest } from "../../runtime/http/httpRequest";
import { clientAddress } from "../../runtime/http/clientAddress";
import { EndpointWords } from "../../runtime/chain/endpoints/endpointWords";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import type { Log } from "../../runtime/log/log";
import type { RateLimit } from "../../runtime/http/rateLimit";

const TIMEOUT_MS = 10_000;
/** Longest answer in bytes; contract code and a block's hashes are the largest. */
const ANSWER_BYTES = 524_288;
/** Most calls in one request. */
const MAX_BATCH = 50;

/** Methods that pages need to read contracts, and to send and follow transactions; none reads a range of blocks. */
const METHODS = [
  "eth_chainId",
  "eth_gasPrice",
  "eth_getBalance",
  "eth_getCode",
  "eth_getTransactionCount",
  "eth_call",
  "eth_estimateGas",
  "eth_getBlockByNumber",
  "eth_sendRawTransaction",
  "eth_getTransactionByHash",
  "eth_getTransactionReceipt",
] as const;

const call = z.strictObject({
  jsonrpc: z.literal("2.0"),
  id: z.union([z.int(), z.string().max(64)]),
  method: z.enum(METHODS, `give one of ${METHODS.join(", ")}`),
  // A third one would override state.
  params: z.array(z.unknown()).max(2).default([]),
});
const batch = z.array(call).min(1).max(MAX_BATCH);

/**
 * Serves a few JSON-RPC methods of a chain at `path`, singly or in batches. The endpoint's URL, which may contain an API
 * key, is never exposed.
 */
export function addChainProxy(
  app: FastifyInstance,
  path: string,
  endpoint: string,
  { rate, log }: { readonly rate: Pick<RateLimit, "allows">; readonly log: Log },
): void {
  const words = new EndpointWords(endpoint);
  app.post(path, async (request, reply) => {
    const asked = Array.isArray(request.body) ? parseRequest(batch, request.body) : parseRequest(call, request.body);
    if (!rate.allows(clientAddress(request.ip), Array.isArray(asked) ? asked.length : 1)) {
      throw new HttpError(429, "RATE_LIMITED", "too many requests from one address: wait");
    }
    const body = JSON.stringify(asked);
    const fail = (reason: string): never => {
      log.warn({ path, reason }, "the endpoint of a chain does not answer");
      throw new HttpError(502, "CHAIN_SILENT", "the endpoint of this chain does not answer: try again");
    };
    const lost = (error: Error): never => fail(words.first(`${error.cause ?? error}`));
    const answer = await httpRequest(new URL(endpoint), AbortSignal.timeout(TIMEOUT_MS), body).catch(lost);
    const text = await answerText(answer, ANSWER_BYTES).catch(lost);
    if (answer.status !== 200) return fail(`HTTP status ${answer.status}: ${words.first(text)}`);
    return reply.type("application/json").send(words.whole(text));
  });
}
