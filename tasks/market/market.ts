import type { ContractTypes } from "../../deploy/contracts";
import { SIDE, readOrderFile, type MarketOrder, type SignedOrder } from "../../protocol/game/marketOrder";
import { MarketClient } from "../../sdk/market/marketClient";
import type { Currency } from "../currency";
import { textAt } from "../inputFile";
import { requireApprovalAlone, type Payment } from "../transactions/allowance";
import { TaskError } from "../taskError";
import { addressesOf, loadDeploymentFile, openDeployment } from "../openDeployment";
import type { Session } from "../session";
import { submitFirst, type Call } from "../transactions/submit";

/** The marketplace client, and the `GameAssets` contract whose tokens the marketplace trades. */
export interface Market {
  readonly market: MarketClient;
  readonly assets: ContractTypes["GameAssets"];
}

export async function openMarket(session: Session): Promise<Market> {
  const { games } = await openDeployment(session);
  if (games === undefined) {
    throw new TaskError(`The marketplace is not deployed on ${session.network}. Set --network to the home chain.`);
  }
  const market = new MarketClient(session.provider, addressesOf(await loadDeploymentFile(session)));
  return { market, assets: games.assets };
}

/** Loads an order file. Throws if the order is for a different marketplace. */
export async function loadOrder(path: string, { market: { venue } }: Market): Promise<SignedOrder> {
  const signed = readOrderFile(textAt("order", path));
  if (signed === undefined) {
    throw new TaskError(
      `Cannot use --order ${path} because it is not an order file created by market:list, or it was changed since.`,
    );
  }
  const { chainId, market } = signed.venue;
  if (chainId !== venue.chainId || market !== venue.market) {
    throw new TaskError(
      `The order in ${path} is for a different marketplace: ${market} on chain ${chainId}. Check --network.`,
    );
  }
  return signed;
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
export async function approveAssets(session: Session, { market }: Market, call?: Call): Promise<void> {
  const approval = await market.approveAssets((await session.signer()).address);
  if (approval === undefined) return;
  if (call !== undefined) await requireApprovalAlone(session, call);
  const what = "Approve the market to transfer your assets, for this order and future ones";
  await submitFirst(session, what, { ...approval, isRepeatable: true });
}

/** Describes a payment to the marketplace, in the form that `allowPayment` needs to approve it. */
export function marketPayment({ market }: Market, { address, show }: Currency, amount: bigint): Payment {
  return { token: address, amount, show, payee: market.venue.market, name: "the market" };
}
