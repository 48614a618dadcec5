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
  if (games === undefined)
    throw new TaskError(`The marketplace is not deployed on ${session.network}. Set --network to the home chain.`);
  const { assets, marketplace } = games;
  return { market: marketplace, assets, venue: { chainId: session.chainId, market: await marketplace.getAddress() } };
}

/** Loads an order file. Throws if the order is for a different marketplace. */
export async function loadOrder(path: string, { venue }: Market): Promise<SignedOrder> {
  const signed = readOrderFile(String(await fileAt("order", path)));
  if (signed === undefined)
    throw new TaskError(`Cannot use --order ${path} because it is not an order file created by market:list.`);
  const { chainId, market } = signed.venue;
  if (chainId !== venue.chainId || market !== venue.market) {
    throw new TaskError(
      `The order in ${path} is for a different marketplace: ${market} on chain ${chainId}. Check --network.`,
    );
  }
  return signed;
}

/** Returns the quantity of an order that can still be filled. */
export async function leftOf({ market }: Market, order: MarketOrder): Promise<bigint> {
  const filled = await market.filled(await market.hashOf(order));
  return filled >= order.amount ? 0n : order.amount - filled;
}

export function formatOrder(order: MarketOrder, amount: bigint, currency: Currency): string {
  const deed = order.side === SIDE.ask ? "sells" : "buys";
  const each = currency.show(order.unitPrice);
  return (
    `${order.maker} ${deed} ${amount} of asset ${order.id} at ${each} each, ` +
    `${currency.show(order.unitPrice * amount)} in total`
  );
}

/**
 * Approves the market to transfer the sender's assets, unless it is already approved.
 * @param call The call that needs the approval. It is simulated first.
 */
export async function approveAssets(session: Session, { assets, venue }: Market, call?: Call): Promise<void> {
  const { address } = await session.signer();
  if (await assets.isApprovedForAll(address, venue.market)) return;
  if (call !== undefined) await requireApprovalAlone(session, call);
  const data = assets.interface.encodeFunctionData("setApprovalForAll", [venue.market, true]);
  await submit(session, "Approve the market to transfer your assets, for this order and future ones", {
    to: await assets.getAddress(),
    data,
  });
}

/** Payment in a currency that the market takes. */
export function marketPayment({ venue }: Market, { address, show }: Currency, amount: bigint): Payment {
  return { token: address, amount, show, payee: venue.market, name: "the market" };
}
