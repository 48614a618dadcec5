import { ZeroAddress, formatEther, toQuantity } from "ethers";
import type { FastifyInstance } from "fastify";
import * as z from "zod";
import { POLLS } from "../../../../protocol/abi/polls";
import { KEEPER_PATH, POLL_LIMITS, REGISTRATION_GAS, voteGas } from "../../../../protocol/apps/polls/polls";
import { revertData } from "../../../../protocol/revertData";
import { FairQueue } from "../../../../runtime/async/fairQueue";
import { anonymousClient } from "../../../../runtime/http/client";
import { HttpError, parseRequest, rateLimited } from "../../../../runtime/http/httpError";
import { RateLimit } from "../../../../runtime/http/rateLimit";
import type { TransactionCall } from "../../../../runtime/ports";
import type { KeeperDeps, KeeperJob } from "../../job";

/**
 * Limits per IP address: requests per second, burst size, and concurrently waiting requests. `lossSeconds` is how long
 * a client is locked out after its transaction reverts at the keeper's expense.
 */
const CLIENT = { perSecond: 1, burst: 30, waiting: 8, lossSeconds: 600 } as const;
/** Maximum request body size. It is enough for a ballot with the largest possible ring signature. */
const BODY_BYTES = 10_000;
/** Length of a 65-byte signature in hex, including the `0x` prefix. */
const CONSENT_CHARACTERS = 132;

const body = z.strictObject({ data: z.string() });

export interface BallotDeps extends Pick<KeeperDeps, "request" | "visitors" | "txManager" | "clock" | "log"> {
  /** Address of `Polls`. */
  readonly polls: string;
}

/**
 * Registers the routes through which the keeper relays poll transactions. One returns the keeper's address, and the
 * other submits registrations and ballots that pay the keeper for their gas. IP addresses are kept only in memory, and
 * requests are not logged.
 * @param signal Aborts transactions that are being sent. A client that disconnects does not abort them.
 */
export function addBallotRoutes(api: FastifyInstance, deps: BallotDeps, signal: AbortSignal): void {
  const rates = new RateLimit(CLIENT.perSecond, CLIENT.burst, deps.clock);
  // Checking and sending have separate queues, so that invalid ballots do not delay valid ones.
  const [checking, sending, waiting] = [new FairQueue(), new FairQueue(), new Map<string, number>()];
  api.get(KEEPER_PATH, async () => ({ payee: deps.txManager.address }));
  api.post(`${KEEPER_PATH}/polls`, { bodyLimit: BODY_BYTES }, async (request) => {
    const caller = anonymousClient(request.ip);
    const client = caller.address;
    const count = waiting.get(client) ?? 0;
    if (count === CLIENT.waiting || !rates.allows(client)) throw rateLimited();
    const call = callOf(deps, parseRequest(body, request.body).data);
    waiting.set(client, count + 1);
    try {
      const ask: BallotDeps["request"] = (...rpcCall) => deps.visitors.request(caller, ...rpcCall);
      await checking.run(client, () => payOf(ask, call, signal));
      const { hash, succeeded } = await sending.run(client, () => send(deps, call, signal));
      if (succeeded) return { hash };
      rates.charge(client, CLIENT.burst + CLIENT.lossSeconds * CLIENT.perSecond);
      deps.log.warn({ hash }, "poll transaction reverted, another sender was first or the poll has ended");
      throw new HttpError(409, "OVERTAKEN", "The transaction reverted. Check the current state of the poll.");
    } finally {
      const left = (waiting.get(client) as number) - 1;
      if (left === 0) waiting.delete(client);
      else waiting.set(client, left);
    }
  });
}

/**
 * Builds the transaction for a registration or a ballot. The calldata is decoded and encoded again, so that a client
 * cannot append extra data.
 */
function callOf({ polls: to, txManager }: BallotDeps, given: string): TransactionCall {
  const reject = (remedy: string) => new HttpError(400, "BAD_REQUEST", `data: ${remedy}`);
  const call = decoded(given);
  if (call === undefined) throw reject("expected a call to register or vote");
  const { name, pollId, signed, data } = call;
  if (signed.payee !== txManager.address) throw reject(`the call must be signed for the payee ${txManager.address}`);
  if (name === "register") {
    if (signed.consent.length !== CONSENT_CHARACTERS) throw reject("the consent signature must be 65 bytes long");
    return { key: `register ${pollId} ${signed.seat}`, to, data, gasLimit: REGISTRATION_GAS };
  }
  if (signed.responses.length > POLL_LIMITS.maxMembers) throw reject("expected one response for each key");
  return { key: `vote ${pollId} ${signed.tag.x}`, to, data, gasLimit: voteGas(signed.responses.length) };
}

function decoded(data: string) {
  try {
    const call = POLLS.parseTransaction({ data });
    if (call?.name !== "register" && call?.name !== "vote") return undefined;
    const common = { pollId: call.args[0], data: POLLS.encodeFunctionData(call.name, call.args) };
    // The branches differ in their types.
    return call.name === "register"
      ? { ...common, name: call.name, signed: call.args[1] }
      : { ...common, name: call.name, signed: call.args[1] };
  } catch {
    return undefined;
  }
}

/**
 * Simulates a call within its gas limit, and returns the amount that it pays the keeper. If the call reverts, it throws
 * an HttpError whose code is the name of the contract's error.
 */
async function payOf(request: BallotDeps["request"], { to, data, gasLimit }: TransactionCall, signal: AbortSignal) {
  // Do not simulate as the keeper. If it is a member of the poll, its registration would need no consent.
  const simulated = { from: ZeroAddress, to, data, gas: toQuantity(gasLimit) };
  const paid = await request("eth_call", [simulated, "latest"], signal).catch((error: unknown) => {
    if (error instanceof HttpError) throw error;
    const name = POLLS.errorName(revertData(error) ?? "0x");
    throw name === undefined
      ? new HttpError(503, "RPC_UNAVAILABLE", "The call could not be simulated. Check the call and try again.")
      : new HttpError(422, name, "The contract reverts this call.");
  });
  return BigInt(`${paid}`);
}

async function send(deps: BallotDeps, call: TransactionCall, signal: AbortSignal) {
  const { request, txManager, log } = deps;
  await txManager.recover(signal);
  // Simulate again, because the previous transaction may have used this ballot's tag or ended the poll.
  const [paid, prices, balance] = await Promise.all([
    payOf(request, call, signal),
    txManager.prices(signal),
    request("eth_getBalance", [txManager.address, "latest"], signal),
  ]);
  const cost = call.gasLimit * prices.gas;
  if (paid < cost)
    throw new HttpError(422, "PAY_TOO_LOW", "The poll's payment does not cover the current gas cost. Try again later.");
  // A transaction that the keeper cannot pay for would block all later nonces.
  if (BigInt(`${balance}`) < 2n * cost) {
    log.warn(
      { remedy: `send ${txManager.address} ${formatEther(10n * cost)} BNB` },
      "keeper balance too low to pay for gas",
    );
    throw new HttpError(
      503,
      "KEEPER_BALANCE_LOW",
      "The keeper's balance is too low to pay for gas. Contact the site's operator.",
    );
  }
  return txManager.submit(call, signal);
}

export const BALLOT_JOB: KeeperJob = {
  contract: "Polls",
  addRoutes: (api, deps, polls, closing) => addBallotRoutes(api, { ...deps, polls }, closing),
};
