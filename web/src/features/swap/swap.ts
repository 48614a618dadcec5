import { ZeroAddress } from "ethers";
import type { Args } from "../../../../protocol/contractAbi";
import { QSC, type QSCAbi } from "../../../../protocol/abi/qsc";
import {
  SwapRouter,
  HIGH_IMPACT_BPS,
  SWAP_SECONDS,
  minAmountOut,
  type SwapQuote,
} from "../../../../sdk/chain/swapRouter";
import { Contract, simulate, timeOf } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { Reverted, asReverted } from "../../chain/reverted";
import { nativeTokenOf, type Site, type Token } from "../../chain/site";
import { balanceOf, spend } from "../../chain/spend";
import { requireFunds, type ConnectedAccount } from "../../chain/transact";
import type { Purchase } from "../../chain/webApps";
import { t } from "../../ui/language";
import { amountText, exactText, percentText, roundUp } from "../../ui/text";

/** The slippage of a purchase that covers a shortfall. It allows for the minute in which its funds are moved. */
const PURCHASE_SLIPPAGE_BPS = 100n;
/** Maximum number of quotes with which to find the price of a purchase. */
const PURCHASE_QUOTES = 6;

/** A swap quote together with its input and output tokens. */
export interface Offer extends SwapQuote {
  readonly from: Token;
  readonly to: Token;
}

function routerOf({ home, cos }: Site): SwapRouter {
  const call = (to: string, data: string) => simulate(home, { chainId: home.chainId, to, data });
  return new SwapRouter(home.optional?.SwapRouter as string, cos.address, call);
}

/** Quotes a swap. Throws UserFacingError `NO_POOL` or `BAD_AMOUNT`. */
export async function offerFor(site: Site, from: Token, to: Token, amount: bigint): Promise<Offer> {
  const quote = await routerOf(site).quote(from.address, to.address, amount);
  const symbols = { from: from.symbol, to: to.symbol };
  if (quote === undefined) {
    throw new UserFacingError(
      "NO_POOL",
      t("No route from {from} to {to} was found. Choose different tokens.", symbols),
    );
  }
  if (quote.amountOut === 0n) {
    throw new UserFacingError("BAD_AMOUNT", t("The amount is too small to buy any {to}.", symbols));
  }
  return { ...quote, from, to };
}

/** Returns a warning if the swap has a high price impact. */
export const warningOf = ({ impactBps }: SwapQuote): string | undefined =>
  impactBps > HIGH_IMPACT_BPS
    ? t("High price impact: you would lose {impact} compared with the pool price. Try a smaller amount.", {
        impact: percentText(impactBps),
      })
    : undefined;

/** Simulates the swap's first and last token transfers separately, because the router hides a token's revert reason. */
async function requireMovable({ from, to, pools, amountIn, amountOut }: Offer, account: string): Promise<void> {
  const move = async (
    { chain, address }: Token,
    sender: string | undefined,
    ...args: Args<QSCAbi, "transfer">
  ): Promise<unknown> =>
    address === ZeroAddress || simulate(chain, new Contract(chain, address, QSC).call("transfer", args), sender);
  await move(from, account, pools[0] as string, amountIn);
  await move(to, pools.at(-1), account, amountOut).catch((error: unknown) => {
    const message = t("The pool cannot pay out {to}. Its issuer may have paused or frozen it.", { to: to.symbol });
    throw new UserFacingError("POOL_BLOCKED", message, { cause: asReverted(error) });
  });
}

/**
 * Throws if the swap would fail now, because the balance is too low, the price has moved or a token blocks the
 * transfer.
 */
async function requireOpen(
  { site, address, fund }: ConnectedAccount,
  { from, to, amountIn }: Offer,
  minOut: bigint,
): Promise<void> {
  await requireFunds({ token: from, amount: amountIn, held: await balanceOf(from, address), verb: t("swap") }, fund);
  const now = await offerFor(site, from, to, amountIn);
  if (now.amountOut < minOut) {
    throw new UserFacingError(
      "PRICE_MOVED",
      t("The price changed, so nothing was swapped. Review the new price and try again."),
    );
  }
  await requireMovable(now, address);
}

/**
 * Executes a swap at the displayed quote, allowing up to `slippageBps` of slippage.
 * @returns The minimum output amount.
 * @throws UserFacingError if the swap fails.
 */
export async function swap(user: ConnectedAccount, offer: Offer, slippageBps: bigint): Promise<bigint> {
  const { site, address } = user;
  const { from, to, amountIn: amount } = offer;
  const minOut = minAmountOut(offer.amountOut, slippageBps);
  const warning = warningOf(offer);
  await requireOpen(user, offer, minOut);
  const deadline = (await timeOf(site.home)) + SWAP_SECONDS;
  const call = { chainId: site.home.chainId, ...routerOf(site).swap(offer, { minOut, to: address, deadline }) };
  const label = t("Swap {what} for {to}", { what: amountText(amount, from), to: to.symbol });
  const terms = { arrives: t("{amount} or more", { amount: exactText(minOut, to) }), ...(warning && { warning }) };
  try {
    await spend(user, { label, call, token: from, amount, terms, verb: t("swap") });
    return minOut;
  } catch (error) {
    if (!(error instanceof Reverted)) throw error;
    await requireOpen({ ...user, fund: undefined }, offer, minOut);
    if ((await timeOf(site.home)) > deadline) {
      throw new UserFacingError("SWAP_EXPIRED", t("The quote expired, so nothing was swapped. Try again."));
    }
    throw new UserFacingError(
      "LESS_THAN_QUOTED",
      t(
        "Nothing was swapped. One of these tokens may charge a transfer fee. Increase the slippage only if you accept that fee.",
      ),
    );
  }
}

/** See `WalletExtension.quotePurchase`. The router swaps exact inputs, so this searches for an input that is enough. */
export async function quotePurchase(site: Site, to: Token, amount: bigint): Promise<Purchase | undefined> {
  const router = routerOf(site);
  const from = nativeTokenOf(site.home);
  const sale = await router.quote(to.address, ZeroAddress, amount);
  // Buying costs more than selling yields, by the slippage and twice the pool's fee.
  let cost = sale && (sale.amountOut * 102n) / 100n + 1n;
  for (let count = 0; cost !== undefined && count < PURCHASE_QUOTES; count++) {
    const quote = await router.quote(ZeroAddress, to.address, roundUp(cost, from));
    if (!quote?.amountOut) return undefined;
    const minOut = minAmountOut(quote.amountOut, PURCHASE_SLIPPAGE_BPS);
    if (minOut >= amount) {
      const buy: Purchase["buy"] = (user) => swap(user, { ...quote, from, to }, PURCHASE_SLIPPAGE_BPS);
      return { costWei: quote.amountIn, minOut, warning: warningOf(quote), buy };
    }
    cost = (quote.amountIn * amount * 1_005n) / (minOut * 1_000n);
  }
  return undefined;
}
