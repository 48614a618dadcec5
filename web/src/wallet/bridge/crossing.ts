import { dataSlice } from "ethers";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { LOCKBOX } from "../../../../protocol/abi/lockbox";
import { QSC } from "../../../../protocol/abi/qsc";
import { EXCHANGE_GAS, gasSteps, receiveArguments } from "../../../../protocol/crosschain/exchange";
import { interoperableAddress, messageIdSeq } from "../../../../protocol/crosschain/message";
import { Contract, simulate, timeOf, requireOnBoth, type Chain } from "../../chain/chain";
import { eventsOf, type Found } from "../../chain/events";
import { HolderError, Reverted, asReverted } from "../../chain/holderError";
import type { Entry } from "../../chain/journal";
import { amountOf, gather, type Position } from "../../chain/position";
import { coinOf, type Site, type Token } from "../../chain/site";
import { checkSpending, spend, type Spending } from "../../chain/spend";
import { amountText, exactText, isSameAddress, momentText } from "../../ui/text";
import type { Holder } from "../../chain/transact";
import { t } from "../../ui/language";

/** Values of `IOutbox.statusOf`. */
const [UNKNOWN, PENDING, SUCCEEDED] = [0n, 1n, 2n];
/** Pages of the index that are searched for exchanges. */
const PAGES = 2;
/** Newest exchanges that are listed even when they are finished. */
const SHOWN = 1;

/** A token, and its counterpart on another chain. */
export interface Route {
  readonly from: Token;
  readonly to: Token;
}

export interface Price {
  /** Gas that the message names for its delivery. */
  readonly gasLimit: bigint;
  /** Wei of the source chain's coin. */
  readonly fee: bigint;
}

export interface Quote extends Price {
  /** Amount that the target's limit lets in now. */
  readonly available: bigint;
}

/** An exchange at the price that was shown; no other one is paid. */
export interface Crossing extends Route, Price {
  readonly receiver: string;
  readonly amount: bigint;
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
  return { gasLimit: EXCHANGE_GAS, fee, available };
}

function spendingOf({ from, to, receiver, amount, gasLimit, fee }: Crossing): Spending {
  const args = [interoperableAddress(BigInt(to.chain.chainId), receiver), amount, 0, gasLimit];
  return {
    token: from,
    amount,
    label: t("Send {amount} to {name}", { amount: amountText(amount, from), name: to.chain.name }),
    terms: {
      arrives: t("{amount} on {name}", { amount: exactText(amount, to), name: to.chain.name }),
      to: receiver,
      when: t("Once the validators have signed and delivered it."),
      fee: amountText(fee, coinOf(from.chain)),
    },
    call: exchangeOf(from).call("qcpExchangeWith", args, fee),
    withPermit: (permit) => exchangeOf(from).call("qcpExchangeWithPermit", [...args, permit], fee),
  };
}

/**
 * Simulates the send on the source, and the delivery on the target. Returns the crossing's own price, or a higher one if the
 * delivery needs more gas. Throws HolderError.
 */
export async function checkCrossing(sender: string, crossing: Crossing): Promise<Price> {
  const { from, to, receiver, fee } = crossing;
  await checkSpending(sender, spendingOf(crossing));
  const target = gatewayOf(to.chain);
  const [outbox, inbox, validUntil, now] = await Promise.all([
    gatewayOf(from.chain).read<{ readonly paused: boolean; readonly maxGas: bigint }>("laneState", [to.chain.chainId]),
    target.read<{ readonly paused: boolean }>("laneState", [from.chain.chainId]),
    target.read("currentEpoch").then((epoch) => target.read("epochValidUntil", [epoch])),
    timeOf(to.chain),
    requireOnBoth(from.chain, to.chain, receiver),
  ]);
  if (outbox.paused || inbox.paused) throw new Reverted("LanePaused");
  if (now > validUntil) {
    throw new HolderError(
      "EPOCH_OVER",
      t("{name} accepts no messages until its signers are renewed.", { name: to.chain.name }),
    );
  }
  const gasLimit = await deliveryGas(sender, crossing, outbox.maxGas);
  if (gasLimit === crossing.gasLimit) return { gasLimit, fee };
  return { gasLimit, fee: await exchangeOf(from).read("qcpFeeWith", [to.chain.chainId, gasLimit]) };
}

/** Returns the first gas limit, from the crossing's own to `most`, with which the target accepts it. Throws HolderError. */
async function deliveryGas(sender: string, crossing: Crossing, most: bigint): Promise<bigint> {
  const { from, to, receiver, amount, gasLimit } = crossing;
  const source = { sourceChainId: BigInt(from.chain.chainId), source: exchangeOf(from).address };
  const call = exchangeOf(to).call("receiveMessage", receiveArguments({ ...source, sender, receiver, amount }));
  let refusal = new Reverted(undefined);
  for (const gas of gasSteps(gasLimit, most)) {
    try {
      await simulate(to.chain, { ...call, gas }, to.chain.gateway);
      return gas;
    } catch (error) {
      refusal = asReverted(error);
      // More gas does not lift a pause or a limit.
      if (refusal.isExplained) break;
    }
  }
  const waiting = refusal.code === "InboundLimitExceeded" ? await waitingLimit(crossing) : undefined;
  const reason = waiting ?? refusal.message;
  throw new HolderError(refusal.code, t("It would fail on {name}. {reason}", { name: to.chain.name, reason }));
}

/** Says when the target's next limit begins, if the present one never admits the amount: a new link has none. */
async function waitingLimit({ from, to, amount }: Crossing): Promise<string | undefined> {
  type Limits = Readonly<Record<"inbound" | "next", { readonly capacity: bigint }>> & { readonly from: bigint };
  const limits = await exchangeOf(to).read<Limits>("inboundLimit", [from.chain.chainId]);
  if (limits.from === 0n || amount <= limits.inbound.capacity) return undefined;
  return t("That is more than may cross now. From {time} on, up to {amount} may cross.", {
    time: momentText(limits.from),
    amount: amountText(limits.next.capacity, to),
  });
}

/** Sends tokens to another chain if both ends would accept them; returns the id of the message. */
export async function cross(holder: Holder, crossing: Crossing): Promise<string> {
  const { gasLimit } = await checkCrossing(holder.address, crossing);
  if (gasLimit !== crossing.gasLimit) {
    const chain = crossing.to.chain.name;
    throw new HolderError(
      "MORE_GAS",
      t("This transfer needs more gas on {chain}. Your tokens have not moved: look at the new fee, and send again.", {
        chain,
      }),
    );
  }
  const [sent] = sentBy(await spend(holder, spendingOf(crossing)));
  if (sent === undefined) throw new HolderError("FAILED", t("Your wallet’s transaction has sent no tokens."));
  return sent.id;
}

interface Sent {
  readonly chainId: number;
  readonly emitter: string;
  readonly id: string;
  readonly amount: bigint;
  /** The receiver's interoperable address. */
  readonly to: string;
}

function sentBy({ chainId, logs = [] }: Entry): readonly Sent[] {
  return logs.flatMap((log) => {
    const event = LOCKBOX.parseLog(log);
    if (event?.name !== "Exchanged") return [];
    const [id, , to, amount] = event.args.toArray() as [string, string, string, bigint];
    return [{ chainId, emitter: log.address, id, amount, to }];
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
      to: `${args.to}`,
    }));
  const all = [...new Map([...journal.entries().flatMap(sentBy), ...known].map((sent) => [sent.id, sent])).values()];
  const rows = await gather(
    [...all.entries()],
    async ([age, { chainId, emitter, id, amount, to: receiver }]): Promise<readonly Position[]> => {
      const route = routesOf(site).find(
        ({ from, to }) =>
          from.chain.chainId === chainId &&
          isSameAddress(from.exchange, emitter) &&
          to.chain.chainId === Number(dataSlice(id, 8, 16)),
      );
      if (route === undefined || (age >= SHOWN && site.finished.has(id))) return [];
      const { isFinished, isDelivered, ...progress } = await progressOf(route, id);
      if (isFinished) site.finished.add(id);
      const isOwn = receiver.endsWith(address.slice(2).toLowerCase());
      const title = t("{amount} to {name}", { amount: amountText(amount, route.from), name: route.to.chain.name });
      const holds = isFinished || isDelivered || !(isOwn || progress.action) ? undefined : amountOf(amount, route.from);
      return isFinished && age >= SHOWN
        ? []
        : [{ key: id, title, link: `/explorer/messages/${id}`, holds, ...progress }];
    },
  );
  return { rows, isComplete: indexed.isComplete };
}

/** Reads an exchange's state from the chains. */
export async function progressOf(
  { from, to }: Route,
  id: string,
): Promise<
  Pick<Position, "state" | "action" | "isMoving"> & { readonly isFinished?: true; readonly isDelivered?: true }
> {
  const status = await gatewayOf(from.chain).read("statusOf", [id]);
  if (status === SUCCEEDED) return { state: t("Arrived."), isFinished: true };
  if (status === UNKNOWN) return { state: t("{name} does not show it now.", { name: from.chain.name }) };
  if (status === PENDING) {
    const { inSeq, paused } = await gatewayOf(to.chain).read<{ inSeq: bigint; paused: boolean }>("laneState", [
      from.chain.chainId,
    ]);
    if (inSeq >= messageIdSeq(id))
      return { state: t("Delivered. The result is on its way back."), isDelivered: true, isMoving: true };
    return {
      state: paused ? t("It waits: messages are paused.") : t("On its way: the validators sign and deliver it."),
      isMoving: !paused,
    };
  }
  const { amount } = await exchangeOf(from).read<{ readonly amount: bigint }>("exchangeOf", [id]);
  if (amount === 0n) return { state: t("It failed, and you have it back."), isFinished: true };
  const action = {
    label: t("Reclaim {amount}", { amount: amountText(amount, from) }),
    call: exchangeOf(from).call("qcpReclaim", [id]),
  };
  return {
    state: t("It failed on {name}. Reclaim your tokens: only the fee is spent.", { name: to.chain.name }),
    action,
  };
}
