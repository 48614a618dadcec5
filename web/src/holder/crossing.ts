import { ZeroHash, concat, dataSlice, toBeHex } from "ethers";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { LOCKBOX } from "../../../protocol/abi/lockbox";
import { QSC } from "../../../protocol/abi/qsc";
import { interoperableAddress, messageIdSeq } from "../../../protocol/crosschain/message";
import { Contract, timeOf, type Chain } from "./chain";
import { eventsOf, type Found } from "./events";
import { HolderError, Reverted, asReverted } from "./holderError";
import type { Entry } from "./journal";
import { gather, type Position } from "./position";
import { requireOnBoth } from "./receiver";
import type { Site, Token } from "./site";
import { checkSpending, spend, type Spending } from "./spend";
import { amountText, isSameAddress } from "./text";
import type { Holder } from "./transact";

/** Values of `IOutbox.statusOf`. */
const [UNKNOWN, PENDING, SUCCEEDED] = [0n, 1n, 2n];
/** Pages of the index that are searched for exchanges. */
const PAGES = 2;
/** Newest exchanges that are listed even when they are finished. */
const SHOWN = 5;

/** A token, and its counterpart on another chain. */
export interface Route {
  readonly from: Token;
  readonly to: Token;
}

export interface Quote {
  /** Wei of the source chain's coin. */
  readonly fee: bigint;
  /** Amount that the target's limit lets in now. */
  readonly available: bigint;
}

export interface Crossing extends Route {
  readonly receiver: string;
  readonly amount: bigint;
  /** The fee that was shown; no other one is paid. */
  readonly fee: bigint;
}

const gatewayOf = (chain: Chain): Contract => new Contract(chain, chain.gateway, GATEWAY);
/** A QSC has the same functions for exchanges as a lockbox, except the one with a permit. */
const exchangeOf = ({ chain, exchange = "" }: Token): Contract =>
  new Contract(chain, exchange, LOCKBOX, [QSC, GATEWAY]);

export function routesOf({ tokens }: Site): readonly Route[] {
  const linked = tokens.filter(({ exchange }) => exchange !== undefined);
  return linked.flatMap((from) =>
    linked.filter((to) => to !== from && to.symbol === from.symbol).map((to) => ({ from, to })),
  );
}

export async function quote({ from, to }: Route): Promise<Quote> {
  const [fee, { available }] = await Promise.all([
    exchangeOf(from).read("qcpFee", [to.chain.chainId]),
    exchangeOf(to).read<Pick<Quote, "available">>("inboundLimit", [from.chain.chainId]),
  ]);
  return { fee, available };
}

function spendingOf({ from, to, receiver, amount, fee }: Crossing): Spending {
  const args = [interoperableAddress(BigInt(to.chain.chainId), receiver), amount];
  return {
    token: from,
    amount,
    label: `Send ${amountText(amount, from)} to ${to.chain.name}`,
    call: exchangeOf(from).call("qcpExchange", args, fee),
    withPermit: (permit) => exchangeOf(from).call("qcpExchangeWithPermit", [...args, 0, permit], fee),
  };
}

/** Simulates the send on the source, and the delivery on the target. Throws HolderError. */
export async function checkCrossing(sender: string, crossing: Crossing): Promise<void> {
  const { from, to, receiver, amount } = crossing;
  await checkSpending(sender, spendingOf(crossing));
  const target = gatewayOf(to.chain);
  const [outbox, inbox, validUntil, now] = await Promise.all([
    gatewayOf(from.chain).read<{ readonly paused: boolean }>("laneState", [to.chain.chainId]),
    target.read<{ readonly paused: boolean }>("laneState", [from.chain.chainId]),
    target.read("currentEpoch").then((epoch) => target.read("epochValidUntil", [epoch])),
    timeOf(to.chain),
    requireOnBoth(from.chain, to.chain, receiver),
  ]);
  if (outbox.paused || inbox.paused) throw new Reverted("LanePaused");
  if (now > validUntil) {
    throw new HolderError("EPOCH_OVER", `${to.chain.name} accepts no messages until its signers are renewed.`);
  }
  const counterpart = interoperableAddress(BigInt(from.chain.chainId), exchangeOf(from).address);
  const message = [ZeroHash, counterpart, concat([sender, receiver, toBeHex(amount, 12)])];
  await exchangeOf(to)
    .read("receiveMessage", message, target.address)
    .catch((error: unknown) => {
      const { code, message: reason } = asReverted(error);
      throw new HolderError(code, `It would fail on ${to.chain.name}. ${reason}`);
    });
}

/** Sends tokens to another chain if both ends would accept them; returns the id of the message. */
export async function cross(holder: Holder, crossing: Crossing): Promise<string> {
  await checkCrossing(holder.address, crossing);
  const [sent] = sentBy(await spend(holder, spendingOf(crossing)));
  if (sent === undefined) throw new HolderError("FAILED", "Your wallet’s transaction has sent no tokens.");
  return sent.id;
}

interface Sent {
  readonly chainId: number;
  readonly emitter: string;
  readonly id: string;
  readonly amount: bigint;
}

function sentBy({ chainId, logs = [] }: Entry): readonly Sent[] {
  return logs.flatMap((log) => {
    const event = LOCKBOX.parseLog(log);
    if (event?.name !== "Exchanged") return [];
    return [{ chainId, emitter: log.address, id: event.args.sendId as string, amount: event.args.amount as bigint }];
  });
}

/** Returns the holder's unfinished exchanges and the newest ones, also those from other browsers. */
export async function crossingsOf({ site, address, journal }: Holder): Promise<Found<Position>> {
  const indexed = await eventsOf(site, address, "Exchanged", PAGES);
  const known = indexed.rows
    .filter(({ args }) => isSameAddress(args.from, address))
    .map(({ chainId, emitter, args }) => ({
      chainId,
      emitter,
      id: `${args.sendId}`,
      amount: BigInt(`${args.amount}`),
    }));
  const all = [...new Map([...journal.entries().flatMap(sentBy), ...known].map((sent) => [sent.id, sent])).values()];
  const rows = await gather(
    [...all.entries()],
    async ([age, { chainId, emitter, id, amount }]): Promise<readonly Position[]> => {
      const route = routesOf(site).find(
        ({ from, to }) =>
          from.chain.chainId === chainId &&
          isSameAddress(from.exchange, emitter) &&
          to.chain.chainId === Number(dataSlice(id, 8, 16)),
      );
      if (route === undefined || (age >= SHOWN && site.finished.has(id))) return [];
      const { isFinished, ...progress } = await progressOf(route, id);
      if (isFinished) site.finished.add(id);
      const title = `${amountText(amount, route.from)} to ${route.to.chain.name}`;
      return isFinished && age >= SHOWN ? [] : [{ key: id, title, link: `/explorer/messages/${id}`, ...progress }];
    },
  );
  return { rows, isComplete: indexed.isComplete };
}

/** Reads an exchange's state from the chains. */
export async function progressOf(
  { from, to }: Route,
  id: string,
): Promise<Pick<Position, "state" | "action"> & { readonly isFinished?: true }> {
  const status = await gatewayOf(from.chain).read("statusOf", [id]);
  if (status === SUCCEEDED) return { state: "Arrived.", isFinished: true };
  if (status === UNKNOWN) return { state: `${from.chain.name} does not show it now.` };
  if (status === PENDING) {
    const { inSeq, paused } = await gatewayOf(to.chain).read<{ inSeq: bigint; paused: boolean }>("laneState", [
      from.chain.chainId,
    ]);
    if (inSeq >= messageIdSeq(id)) return { state: "Delivered. The result is on its way back." };
    return { state: paused ? "It waits: messages are paused." : "On its way: the validators sign and deliver it." };
  }
  const { amount } = await exchangeOf(from).read<{ readonly amount: bigint }>("exchangeOf", [id]);
  if (amount === 0n) return { state: "It failed, and you have it back.", isFinished: true };
  const action = { label: `Reclaim ${amountText(amount, from)}`, call: exchangeOf(from).call("qcpReclaim", [id]) };
  return { state: `It failed on ${to.chain.name}. Nothing is lost.`, action };
}
