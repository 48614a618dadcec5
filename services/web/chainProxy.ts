import type { FastifyInstance } from "fastify";
import * as z from "zod";
import { readResponseText, httpRequest } from "../../runtime/http/httpRequest";
import { clientOf } from "../../runtime/http/client";
import { EndpointRedactor } from "../../runtime/chain/endpoints/endpointRedactor";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import type { CallLimits } from "./callLimits";
import { isEssential } from "./essentialCalls";
import { ResponseCache, type Outcome } from "./responseCache";

const TIMEOUT_MS = 10_000;
/** Maximum response size in bytes. The largest responses are contract code and a block's transaction hashes. */
const MAX_RESPONSE_BYTES = 524_288;
/** Maximum number of calls in one batch request. */
const MAX_BATCH = 50;

/**
 * The JSON-RPC methods that the web app needs to read contracts and to send and track transactions. None of them reads
 * a range of blocks.
 */
const METHODS = [
  "eth_chainId",
  "eth_gasPrice",
  "eth_getBalance",
  "eth_getCode",
  "eth_getStorageAt",
  "eth_getTransactionCount",
  "eth_call",
  "eth_estimateGas",
  "eth_getBlockByNumber",
  "eth_sendRawTransaction",
  "eth_getTransactionByHash",
  "eth_getTransactionReceipt",
] as const;

const call = z
  .strictObject({
    jsonrpc: z.literal("2.0"),
    id: z.union([z.int(), z.string().max(64)]),
    method: z.enum(METHODS, `expected one of ${METHODS.join(", ")}`),
    params: z.array(z.unknown()).max(3).default([]),
  })
  // Reject a third parameter, because `eth_call` would treat it as a state override.
  .refine(({ method, params }) => params.length < 3 || method === "eth_getStorageAt", "expected at most two params");
const batch = z.array(call).min(1).max(MAX_BATCH);

type Call = z.output<typeof call>;

/** A JSON-RPC response from the endpoint, without its ID. */
const outcome = z.object({ result: z.unknown().optional(), error: z.unknown().optional() });
const outcomes = z.array(outcome.extend({ id: z.unknown() }));

interface ProxyDeps {
  readonly limits: CallLimits;
  /** The chain's contracts whose calls may use the reserve, in lower case. */
  readonly essentialContracts?: readonly string[] | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Serves a few JSON-RPC methods of a chain at `path`, singly or in batches. The endpoint's URL, which may contain an API
 * key, is never exposed.
 */
export function addChainProxy(
  app: FastifyInstance,
  path: string,
  rpcUrl: string,
  { limits, essentialContracts = [], clock, log }: ProxyDeps,
): void {
  const redactor = new EndpointRedactor(rpcUrl);
  const cache = new ResponseCache(clock);
  const fail = (reason: string): never => {
    log.warn({ path, reason }, "RPC endpoint unavailable");
    throw new HttpError(502, "RPC_UNAVAILABLE", "The RPC endpoint for this chain is unavailable. Try again later.");
  };
  const lost = (error: Error): never => fail(redactor.first(`${error.cause ?? error}`));

  /** Forwards calls to the RPC endpoint, and returns the responses in the order of the calls. */
  const ask = async (calls: readonly Call[]): Promise<readonly Outcome[]> => {
    const numbered = calls.map((each, id) => ({ ...each, id }));
    const body = JSON.stringify(calls.length === 1 ? numbered[0] : numbered);
    const response = await httpRequest(new URL(rpcUrl), AbortSignal.timeout(TIMEOUT_MS), body).catch(lost);
    const text = await readResponseText(response, MAX_RESPONSE_BYTES).catch(lost);
    if (response.status !== 200) return fail(`HTTP status ${response.status}: ${redactor.first(text)}`);
    const outcomes = outcomesIn(redactor.whole(text), calls.length);
    if (outcomes !== undefined) return outcomes;
    response.discardConnection?.();
    return fail(`the response is not JSON-RPC: ${redactor.first(text)}`);
  };

  app.post(path, async (request, reply) => {
    const isBatch = Array.isArray(request.body);
    const calls = isBatch ? parseRequest(batch, request.body) : [parseRequest(call, request.body)];
    const client = clientOf(request);
    limits.countAsked(client, calls.length);
    const responses = new Map(calls.map((each) => [each, cache.get(each)]));
    const missing = calls.filter((each) => responses.get(each) === undefined);
    if (missing.length > 0) {
      limits.countForwarded({ ...client, isEssential: isEssential(missing, essentialContracts) }, missing.length);
      const fresh = await cache.keep(missing, ask(missing));
      for (const [at, each] of missing.entries()) responses.set(each, fresh[at]);
    }
    let left = MAX_RESPONSE_BYTES;
    const texts = calls.map((each) => {
      const text = JSON.stringify({ jsonrpc: "2.0", id: each.id, ...responses.get(each) });
      // Limit the total size, because a batch can request the same large cached response many times.
      left -= text.length;
      return left < 0 ? fail("the responses are too large") : text;
    });
    return reply.type("application/json").send(isBatch ? `[${texts.join()}]` : texts[0]);
  });
}

/**
 * Parses the responses to `count` calls whose IDs are numbered from 0. Returns undefined if one is missing or
 * malformed.
 */
function outcomesIn(text: string, count: number): readonly Outcome[] | undefined {
  try {
    const given: unknown = JSON.parse(text);
    if (count === 1) return [outcome.parse(given)];
    const byId = new Map(outcomes.parse(given).map((each) => [each.id, each]));
    return Array.from({ length: count }, (_, id) => outcome.parse(byId.get(id)));
  } catch {
    return undefined;
  }
}
