import { dataSlice } from "ethers";
import { LOCKBOX } from "../../../../../protocol/abi/lockbox";
import { BridgeRoute } from "../../../../../sdk/bridge/bridgeRoute";
import { bridgeOf, listedProgress } from "../../../chain/bridge";
import { emittedIn } from "../../../chain/emitted";
import { callOn, type Chain } from "../../../chain/chain";
import { eventsOf, type Found } from "../../../chain/events";
import type { Entry } from "../../../chain/journal";
import { amountOf, gather, type Position } from "../../../chain/position";
import type { Site, Token } from "../../../chain/site";
import { amountText, isSameAddress, exactText } from "../../../ui/text";
import type { ConnectedAccount } from "../../../chain/transact";
import { t } from "../../../ui/language";

/** Maximum number of indexer result pages to search for bridge transfers. */
const PAGES = 2;

/** A token, and its counterpart on another chain. */
export interface Route {
  readonly from: Token;
  readonly to: Token;
}

/** Returns the SDK's client for a route. */
export const clientOf = ({ from, to }: Route): BridgeRoute => new BridgeRoute(bridgeOf(from), bridgeOf(to));

export function routesOf({ tokens }: Site): readonly Route[] {
  const linked = tokens.filter(({ exchange }) => exchange !== undefined);
  return linked.flatMap((from) =>
    linked.filter((to) => to !== from && to.symbol === from.symbol).map((to) => ({ from, to })),
  );
}

interface Sent {
  readonly chainId: number;
  readonly emitter: string;
  readonly id: string;
  readonly amount: bigint;
  /** The recipient, encoded as an interoperable address (ERC-7930). */
  readonly to: string;
}

export function sentBy({ tokens }: Site, entry: Entry): readonly Sent[] {
  const bridges = tokens.map(({ exchange }) => exchange);
  return emittedIn(entry, bridges, LOCKBOX, "Exchanged").map(({ emitter, args }) => {
    const { sendId: id, to, amount } = args;
    return { chainId: entry.chainId, emitter, id, amount, to };
  });
}

/**
 * Returns true if a bridge transfer belongs in the wallet's list. A finished transfer stays there if it is the newest
 * one, or if this page has seen it unfinished, so that nothing disappears unread.
 * @param age The number of transfers that the account has sent since.
 */
export const isListed = ({ finished, awaited }: Pick<Site, "finished" | "awaited">, id: string, age: number): boolean =>
  age === 0 || !finished.has(id) || awaited.has(id);

/** Returns the connected account's listed bridge transfers, including those sent from other browsers. */
export async function bridgeTransfersOf({ site, address, journal }: ConnectedAccount): Promise<Found<Position>> {
  const indexed = await eventsOf(site, address, "Exchanged", PAGES);
  const known = indexed.rows
    .filter(({ args }) => isSameAddress(args.from, address))
    .map(({ chainId, emitter, args }) => ({
      chainId,
      emitter,
      id: args.sendId,
      amount: BigInt(args.amount),
      to: args.to,
    }));
  const all = [
    ...new Map(
      [...journal.entries().flatMap((entry) => sentBy(site, entry)), ...known].map((sent) => [sent.id, sent]),
    ).values(),
  ];
  const rows = await gather(
    [...all.entries()],
    async ([age, { chainId, emitter, id, amount, to: receiver }]): Promise<readonly Position[]> => {
      const route = routesOf(site).find(
        ({ from, to }) =>
          from.chain.chainId === chainId &&
          isSameAddress(from.exchange, emitter) &&
          to.chain.chainId === Number(dataSlice(id, 8, 16)),
      );
      if (route === undefined || !isListed(site, id, age)) return [];
      const { isFinished, isDelivered, ...progress } = await progressOf(route, id);
      (isFinished ? site.finished : site.awaited).add(id);
      if (!isListed(site, id, age)) return [];
      const isOwn = receiver.endsWith(address.slice(2).toLowerCase());
      const title = t("{amount} to {name}", { amount: amountText(amount, route.from), name: route.to.chain.name });
      const holds = isFinished || isDelivered || !(isOwn || progress.action) ? undefined : amountOf(amount, route.from);
      return [{ key: id, title, link: `/explorer/messages/${id}`, holds, ...progress }];
    },
  );
  return { rows, isComplete: indexed.isComplete };
}

type Progress = Pick<Position, "state" | "action" | "isMoving"> & {
  readonly isFinished?: true;
  readonly isDelivered?: true;
};

/**
 * Reads a cross-chain message's status from the source and target chains. Returns undefined if the message has failed.
 */
export async function messageProgress(from: Chain, to: Chain, id: string): Promise<Progress | undefined> {
  const status = await listedProgress(from, to, id);
  if (status === "succeeded") return { state: t("Arrived."), isFinished: true };
  if (status === "unknown") {
    return { state: t("This transfer cannot be found on {name} right now.", { name: from.name }) };
  }
  if (status === "delivered") {
    return { state: t("Delivered. Waiting for confirmation."), isDelivered: true, isMoving: true };
  }
  if (status === "paused") return { state: t("On hold: the bridge is paused."), isMoving: false };
  if (status === "inTransit") {
    return { state: t("Pending: waiting for the validators to sign and deliver it."), isMoving: true };
  }
  return undefined;
}

/**
 * Reads a bridge transfer's status from the source and target chains. For a failed transfer, the result includes an
 * action to reclaim the tokens, unless they were already reclaimed.
 */
export async function progressOf({ from, to }: Route, id: string): Promise<Progress> {
  const progress = await messageProgress(from.chain, to.chain, id);
  if (progress !== undefined) return progress;
  const { amount } = await bridgeOf(from).refund(id);
  if (amount === 0n) return { state: t("The transfer failed and was refunded."), isFinished: true };
  const action = {
    label: t("Reclaim {amount}", { amount: amountText(amount, from) }),
    call: callOn(from.chain, bridgeOf(from).reclaim(id)),
    terms: { arrives: exactText(amount, from) },
  };
  return {
    state: t("The transfer failed on {name}. You can reclaim your tokens, but not the fee.", { name: to.chain.name }),
    action,
  };
}
