import { ZeroAddress, formatEther, toQuantity } from "ethers";
import type { FastifyInstance } from "fastify";
import * as z from "zod";
import { POLLS } from "../../../../protocol/abi/polls";
import { KEEPER_PATH } from "../../../../protocol/api/keeper";
import { POLL_LIMITS, REGISTRATION_GAS, voteGas } from "../../../../protocol/apps/polls/polls";
import { revertData } from "../../../../protocol/revertData";
import { FairQueue } from "../../../../runtime/async/fairQueue";
import { ReadCache } from "../../../../runtime/chain/readCache";
import { anonymousClient } from "../../../../runtime/http/client";
import { HttpError, parseRequest, rateLimited } from "../../../../runtime/http/httpError";
import { RateLimit } from "../../../../runtime/http/rateLimit";
import type { TransactionCall } from "../../../../runtime/ports";
import { dutyReserve, type KeeperDeps, type KeeperJob } from "../../job";

/**
 * Limits per IP address: requests per second, burst size, and concurrently waiting requests. `lossSeconds` is how long
 * a client is locked out after its transaction reverts at the keeper's expense. A poll is never barred, because one
 * member could then keep all others from voting secretly.
 */
const CLIENT = { perSecond: 1, burst: 30, waiting: 8, lossSeconds: 600 } as const;
/** Maximum request body size. It is enough for a ballot with the largest possible ring signature. */
const BODY_BYTES = 10_000;
/** Length of a 65-byte signature in hex, including the `0x` prefix. */
const CONSENT_CHARACTERS = 132;
/** Time for which requests share the gas price and the keeper's balance. */
const FUNDS_CACHE_MS = 10_000;

/** The gas price and the keeper's balance, both in wei. */
interface Funds {
  readonly gasPrice: bigint;
  readonly balance: bigint;
}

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
  const checking = new FairQueue();
  const sending = new FairQueue();
  const waiting = new Map<string, number>();
  const funds = new ReadCache<Funds>(FUNDS_CACHE_MS, deps.clock);
  const check = async (request: BallotDeps["request"], call: TransactionCall): Promise<void> => {
    const paid = await payOf(request, call, signal);
    requireProfit(deps, call, paid, await funds.get("", () => fundsOf(deps, signal)));
  };
  const send = async (ask: BallotDeps["request"], call: TransactionCall) => {
    await deps.txManager.recover(signal);
    // An earlier transaction in the queue may have used this ballot's tag or ended the poll. The visitors' endpoint is
    // asked first, so that copies of a ballot cause no calls to the keeper's own endpoints.
    await check(ask, call);
    // That endpoint and the cached values can be behind, which would make the keeper lose money.
    funds.delete("");
    await check(deps.request, call);
    return deps.txManager.submit(call, signal);
  };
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
      await checking.run(client, () => check(ask, call));
      const { hash, succeeded } = await sending.run(client, () => send(ask, call));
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
 * an HttpError whose code is the name of the contract's error. The chain checks the ballot, because verifying a large
 * ring signature here would block the process for seconds.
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

async function fundsOf({ request, txManager }: BallotDeps, signal: AbortSignal): Promise<Funds> {
  const [prices, balance] = await Promise.all([
    txManager.prices(signal),
    request("eth_getBalance", [txManager.address, "latest"], signal),
  ]);
  return { gasPrice: prices.gas, balance: BigInt(`${balance}`) };
}

/** Throws PAY_TOO_LOW unless `paid` covers the call's gas limit, and KEEPER_BALANCE_LOW if the keeper cannot send it. */
function requireProfit({ txManager, log }: BallotDeps, call: TransactionCall, paid: bigint, funds: Funds): void {
  const cost = call.gasLimit * funds.gasPrice;
  if (paid < cost) {
    throw new HttpError(422, "PAY_TOO_LOW", "The poll's payment does not cover the current gas cost. Try again later.");
  }
  const reserve = dutyReserve(funds.gasPrice);
  // A transaction that the keeper cannot pay for would block all later nonces.
  if (funds.balance < reserve + 2n * cost) {
    log.warn(
      { remedy: `send ${txManager.address} ${formatEther(reserve + 10n * cost)} BNB` },
      "keeper balance too low to pay for gas",
    );
    throw new HttpError(
      503,
      "KEEPER_BALANCE_LOW",
      "The keeper's balance is too low to pay for gas. Contact the site's operator.",
    );
  }
}

export const BALLOT_JOB: KeeperJob = {
  contract: "Polls",
  addRoutes: (api, deps, polls, closing) => addBallotRoutes(api, { ...deps, polls }, closing),
};
