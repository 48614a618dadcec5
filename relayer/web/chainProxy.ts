import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { answerText, httpRequest } from "../base/httpRequest";
import { clientAddress } from "../base/clientAddress";
import { EndpointWords } from "../base/endpointWords";
import { HttpError, parseRequest } from "../base/httpError";
import type { Log } from "../base/log";
import type { RateLimit } from "../base/rateLimit";

const TIMEOUT_MS = 10_000;
/** Longest answer in bytes; contract code is the largest. */
const ANSWER_BYTES = 131_072;

/** Methods that a page needs to forward a player's coins; all are cheap for the endpoint. */
const METHODS = ["eth_chainId", "eth_gasPrice", "eth_getBalance", "eth_getCode", "eth_getTransactionCount"] as const;

const call = z.strictObject({
  jsonrpc: z.literal("2.0"),
  id: z.union([z.int(), z.string().max(64)]),
  method: z.enum(METHODS, `give one of ${METHODS.join(", ")}`),
  params: z.array(z.unknown()).max(3).default([]),
});

/**
 * `POST /rpc`: a few JSON-RPC methods of layer 1, one call per request. The endpoint's URL, which may contain an API
 * key, is never exposed.
 */
export function addChainProxy(
  app: FastifyInstance,
  endpoint: string,
  { rate, log }: { readonly rate: Pick<RateLimit, "allows">; readonly log: Log },
): void {
  const words = new EndpointWords(endpoint);
  app.post("/rpc", async (request, reply) => {
    if (!rate.allows(clientAddress(request.ip))) {
      throw new HttpError(429, "RATE_LIMITED", "too many requests from one address: wait");
    }
    const body = JSON.stringify(parseRequest(call, request.body));
    const fail = (reason: string): never => {
      log.warn({ reason }, "the endpoint of layer 1 does not answer");
      throw new HttpError(502, "CHAIN_SILENT", "the endpoint of layer 1 does not answer: try again");
    };
    const lost = (error: Error): never => fail(words.first(`${error.cause ?? error}`));
    const answer = await httpRequest(new URL(endpoint), AbortSignal.timeout(TIMEOUT_MS), body).catch(lost);
    const text = await answerText(answer, ANSWER_BYTES).catch(lost);
    if (answer.status !== 200) return fail(`HTTP status ${answer.status}: ${words.first(text)}`);
    return reply.type("application/json").send(words.whole(text));
  });
}
