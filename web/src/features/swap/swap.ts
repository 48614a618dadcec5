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
import type { Site, Token } from "../../chain/site";
import { balanceOf, spend } from "../../chain/spend";
import { requireFunds, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { amountText, exactText, percentText } from "../../ui/text";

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
  if (quote === undefined)
    throw new UserFacingError(
      "NO_POOL",
      t("No route from {from} to {to} was found. Choose different tokens.", symbols),
    );
  if (quote.amountOut === 0n)
    throw new UserFacingError("BAD_AMOUNT", t("The amount is too small to buy any {to}.", symbols));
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
  { site, address }: ConnectedAccount,
  { from, to, amountIn }: Offer,
  minOut: bigint,
): Promise<void> {
  requireFunds(await balanceOf(from, address), amountIn, from, from.chain.name);
  const now = await offerFor(site, from, to, amountIn);
  if (now.amountOut < minOut)
    throw new UserFacingError(
      "PRICE_MOVED",
      t("The price changed, so nothing was swapped. Review the new price and try again."),
    );
  await requireMovable(now, address);
}

/**
 * Executes a swap at the displayed quote, allowing up to `slippageBps` of slippage.
 * @returns The minimum output amount.
 * @throws UserFacingError if the swap fails.
 */
export async function swap(user: ConnectedAccount, offer: Offer, slippageBps: bigint): Promise<bigint> {
  const [{ site, address }, { from, to, amountIn: amount }] = [user, offer];
  const [minOut, warning] = [minAmountOut(offer.amountOut, slippageBps), warningOf(offer)];
  await requireOpen(user, offer, minOut);
  const deadline = (await timeOf(site.home)) + SWAP_SECONDS;
  const call = { chainId: site.home.chainId, ...routerOf(site).swap(offer, { minOut, to: address, deadline }) };
  const label = t("Swap {what} for {to}", { what: amountText(amount, from), to: to.symbol });
  const terms = { arrives: t("{amount} or more", { amount: exactText(minOut, to) }), ...(warning && { warning }) };
  try {
    await spend(user, { label, call, token: from, amount, terms });
    return minOut;
  } catch (error) {
    if (!(error instanceof Reverted)) throw error;
    await requireOpen(user, offer, minOut);
    if ((await timeOf(site.home)) > deadline)
      throw new UserFacingError("SWAP_EXPIRED", t("The quote expired, so nothing was swapped. Try again."));
    throw new UserFacingError(
      "LESS_THAN_QUOTED",
      t(
        "Nothing was swapped. One of these tokens may charge a transfer fee. Increase the slippage only if you accept that fee.",
      ),
    );
  }
}
