import { ZeroAddress } from "ethers";
import type { Shortfall } from "../../../chain/shortfall";
import { t } from "../../../ui/language";
import { amountTextUp, balanceText } from "../../../ui/text";
import type { Gap, Plans, Price } from "./plans";

export interface ShortfallText {
  readonly title: string;
  readonly sentences: readonly string[];
}

/** Says what is missing and what it costs. It asks for more only if the funds on both layers together are too low. */
export function shortfallText(shortfall: Shortfall, { plans, pending, gap, price }: Plans): ShortfallText {
  const { token, amount, held, isLayer2, isForFees, message } = shortfall;
  const { symbol } = token;
  const chain = token.chain.name;
  if (gap === undefined) {
    const place = isLayer2 ? t("Layer 2") : chain;
    return { title: t("Not enough {symbol} on {place}", { symbol, place }), sentences: [message] };
  }
  if (gap.missing > 0n) {
    const missing = amountTextUp(gap.missing, token);
    const title = isForFees ? t("You need {missing} for fees", { missing }) : t("You need {missing} more", { missing });
    return { title, sentences: [gapText(gap), ...(price ? priceText(shortfall, price, plans.length > 0) : [])] };
  }
  const arriving = pending.reduce((sum, { holds }) => sum + (holds?.symbol === symbol ? holds.amount : 0n), 0n);
  if (held + arriving >= amount) {
    return { title: t("Your {symbol} is on its way", { symbol }), sentences: [] };
  }
  const names = { owned: balanceText(gap.owned, token), chain };
  const sentence = isLayer2
    ? t("You have {owned}. The amount for this has to move from {chain} to your game balance first.", names)
    : isForFees
      ? t("You have {owned}. A little of it has to move from your game balance to {chain} to pay the fees.", names)
      : t("You have {owned}. The amount for this has to move from your game balance to {chain} first.", names);
  return { title: t("Move {symbol} to continue", { symbol }), sentences: [sentence] };
}

function gapText({ token, owned, missing }: Gap): string {
  const names = { owned: balanceText(owned, token), needed: amountTextUp(owned + missing, token) };
  return token.address === ZeroAddress
    ? t("With fees, this takes up to {needed}, and you have {owned}.", names)
    : t("This takes {needed}, and you have {owned}.", names);
}

function priceText({ token }: Shortfall, { amount, costWei, gap }: Price, hasPlan: boolean): readonly string[] {
  const cost = t("The price of {amount} is about {cost}.", {
    amount: amountTextUp(amount, token),
    cost: amountTextUp(costWei, gap.token),
  });
  if (hasPlan || gap.missing === 0n) return [cost];
  const names = { owned: balanceText(gap.owned, gap.token), missing: amountTextUp(gap.missing, gap.token) };
  return [cost, t("You have {owned}, so with fees you need {missing} more to buy it.", names)];
}
