import type { ContractTypes } from "../../deploy/contracts";
import {
  SIDE,
  readOrderFile,
  type MarketOrder,
  type MarketVenue,
  type SignedOrder,
} from "../../protocol/game/marketOrder";
import type { Currency } from "../currency";
import { fileAt } from "../parseValues";
import { requireApprovalAlone, type Payment } from "../transactions/allowance";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import type { Session } from "../session";
import { submit, type Call } from "../transactions/submit";

/** The market, and what it trades. */
export interface Market {
  readonly market: ContractTypes["Marketplace"];
  readonly assets: ContractTypes["GameAssets"];
  readonly venue: MarketVenue;
}

export async function openMarket(session: Session): Promise<Market> {
  const { games } = await openDeployment(session);
  if (games === undefined) throw new TaskError(`assets are traded on the home chain, not on ${session.network}`);
  const { assets, marketplace } = games;
  return { market: marketplace, assets, venue: { chainId: session.chainId, market: await marketplace.getAddress() } };
}

/** An order's file, if it is of this chain's market. */
export async function loadOrder(path: string, { venue }: Market): Promise<SignedOrder> {
  const signed = readOrderFile(String(await fileAt("order", path)));
  if (signed === undefined) throw new TaskError(`--order ${path}: not a file of market:list`);
  const { chainId, market } = signed.venue;
  if (chainId !== venue.chainId || market !== venue.market) {
    throw new TaskError(`--order ${path}: is of the market ${market} on chain ${chainId}, not of this one`);
  }
  return signed;
}

/** Pieces of an order that can still be filled. */
export async function leftOf({ market }: Market, order: MarketOrder): Promise<bigint> {
  const filled = await market.filled(await market.hashOf(order));
  return filled >= order.amount ? 0n : order.amount - filled;
}

export function formatOrder(order: MarketOrder, amount: bigint, currency: Currency): string {
  const deed = order.side === SIDE.ask ? "sells" : "buys";
  const each = currency.show(order.unitPrice);
  return `${order.maker} ${deed} ${amount} of ${order.id}, ${each} each, ${currency.show(order.unitPrice * amount)} in all`;
}

/** Lets the market move the account's assets, where it may not yet. @param call What moves them, where that comes next. */
export async function approveAssets(session: Session, { assets, venue }: Market, call?: Call): Promise<void> {
  const { address } = await session.signer();
  if (await assets.isApprovedForAll(address, venue.market)) return;
  if (call !== undefined) await requireApprovalAlone(session, call);
  const data = assets.interface.encodeFunctionData("setApprovalForAll", [venue.market, true]);
  await submit(session, "Let the market move your assets, for this order and later ones", {
    to: await assets.getAddress(),
    data,
  });
}

/** Payment in a currency that the market takes. */
export function marketPayment({ venue }: Market, { address, show }: Currency, amount: bigint): Payment {
  return { token: address, amount, show, payee: venue.market, name: "the market" };
}
