import { getBytes, hexlify } from "ethers";
import { exitFee, type FastWithdrawalLimit } from "../../../../protocol/api/siteNetwork";
import { PRICE_MARGIN } from "../../../../protocol/layer2/l1QueueFee";
import { fillOffer, type FillOffer } from "../../../../sdk/layer2/exit";
import { L2Account } from "../../../../sdk/layer2/l2Account";
import { askSponsor, askToForce } from "../../../../sdk/site/sponsor";
import { UserFacingError } from "../../ui/userFacingError";
import type { Site, Token } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { PostedApi } from "../../../../sdk/site/postedApi";
import { chainSeconds } from "../../../../sdk/site/server";
import { amountText, exactText, momentText } from "../../ui/text";
import { balancesIn, inParts, l2Signer, rollupOf, sendOnLayer2, takeFrom } from "../../chain/layer2";
import type { PartialEntry } from "../../chain/journal";
import { t } from "../../ui/language";

const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((total, amount) => total + amount, 0n);

/**
 * Returns the largest amount, in wei, that the sponsor will pay out as a fast withdrawal. Returns 0 if the sponsor is
 * unavailable.
 */
export const maxInstantWithdrawal = ({ server }: Site): Promise<bigint> =>
  askSponsor<FastWithdrawalLimit>(server, "fast-withdrawals")
    .then(({ max }) => BigInt(max))
    .catch(() => 0n);

/**
 * Returns the fast withdrawal fee for an amount. The fee is charged only if the withdrawal is actually filled early.
 */
const feeOf = ({ network }: Site, { asset }: Token, amount: bigint): bigint =>
  asset === 0 ? exitFee(amount, BigInt(network.exitFee)) : 0n;

/** Returns the amount that arrives from a withdrawal if it is filled early. */
export const netOf = (site: Site, token: Token, amount: bigint): bigint => amount - feeOf(site, token, amount);

const offerOf = (site: Site, token: Token, amount: bigint): FillOffer =>
  fillOffer(feeOf(site, token, amount), BigInt(chainSeconds(site.network)));

/**
 * Describes the amount received, the timing and the fee of a withdrawal that consists of one or more parts.
 * @param max The fast withdrawal limit, as returned by `maxInstantWithdrawal`.
 */
export function withdrawalTerms(site: Site, token: Token, parts: readonly bigint[], max: bigint) {
  const amount = sum(parts);
  const fees = parts.map((part) => feeOf(site, token, part));
  const fee = exactText(sum(fees), token);
  const time = momentText(chainSeconds(site.network) + site.network.challengeSeconds);
  const isFast = !fees.includes(0n) && amount <= max;
  return {
    isFast,
    arrives: exactText(amount - sum(fees), token),
    fee: isFast
      ? fee
      : sum(fees) === 0n
        ? t("None, or gas if you claim it yourself")
        : t("{fee}, only if paid out early", { fee }),
    when: isFast ? t("Within a minute") : t("Around {time}. This cannot be undone.", { time }),
  };
}

async function reviewWithdrawal(
  { site, review }: ConnectedAccount,
  token: Token,
  parts: readonly bigint[],
  to: string,
  max: bigint,
) {
  const what = amountText(sum(parts), token);
  const { arrives, fee, when } = withdrawalTerms(site, token, parts, max);
  await review({
    title: t("Withdraw {what}", { what }),
    pays: { ...token, amount: sum(parts) },
    to,
    arrives,
    fee,
    when,
  });
}

/**
 * Withdraws from layer 2 to the home chain, after the user has reviewed the terms.
 * @param resumed The withdrawal whose rest this is.
 * @throws UserFacingError `FORCED` if the sequencer did not accept the withdrawal and the sponsor is forcing it through
 * layer 1 instead.
 */
export async function withdraw(
  user: ConnectedAccount,
  token: Token,
  amount: bigint,
  to: string,
  resumed?: PartialEntry,
): Promise<void> {
  const { site } = user;
  const [parts, max] = await Promise.all([takeFrom(user, token, amount), maxInstantWithdrawal(site)]);
  await reviewWithdrawal(
    user,
    token,
    parts.map((part) => part.amount),
    to,
    max,
  );
  const labelOf = (part: bigint): string => t("Withdraw {what}", { what: amountText(part, token) });
  const force = (signed: string): Promise<boolean> => isSponsored(site, signed);
  const payment = { kind: "withdrawal", label: labelOf(amount), token, receiver: to, parts, resumed } as const;
  await inParts(user, payment, async (part, recorder) => {
    const action = { label: labelOf(part.amount), account: part.account, force, recorder };
    const offer = offerOf(site, token, part.amount);
    const { exit } = await sendOnLayer2(user, action, (client) => client.withdraw(part, part.amount, to, offer));
    site.awaited.add(exit.index);
  });
}

const isSponsored = ({ server }: Site, signed: string): Promise<boolean> =>
  askToForce(server, signed).then(
    () => true,
    () => false,
  );

/**
 * Forces a withdrawal without the sequencer's cooperation. It withdraws the user's largest balance as of the last
 * posted batch. The sponsor adds the transaction to the L1 queue. If the sponsor declines, the connected account does
 * so at its own cost.
 */
export async function forceWithdrawal(user: ConnectedAccount, token: Token, to: string): Promise<void> {
  const { site, address } = user;
  const posted = new PostedApi(site.server);
  const [balance] = balancesIn(await posted.accountsOf(address), token.asset);
  if (!balance?.amount) {
    throw new UserFacingError("TOO_LITTLE", t("You have no balance of this token in the last posted batch."));
  }
  const { index: from, amount, asset } = balance;
  await reviewWithdrawal(user, token, [amount], to, 0n);
  const withdrawal = {
    kind: "Withdraw",
    from,
    amount,
    receiver: getBytes(to),
    ...offerOf(site, token, amount),
  } as const;
  const account = new L2Account(posted, balance.account, await l2Signer(user));
  const signed = hexlify(await account.signOnly(withdrawal, { asset }));
  const rejection = await askToForce(site.server, signed).catch(({ code }: { readonly code: string }) => code);
  if (rejection === undefined) return;
  // A second L1 queue entry with the same nonce would cost a fee and have no effect.
  if (rejection === "FORCE_ALREADY_PENDING" || rejection === "NOT_APPLICABLE") {
    throw new UserFacingError(rejection, t("You have an earlier transaction pending. Try again after the next batch."));
  }
  const price = PRICE_MARGIN * (await rollupOf(site).read("forcePrice", [signed]));
  await transact(user, {
    label: t("Force withdrawal"),
    call: rollupOf(site).call("force", [signed], price),
    terms: { moves: exactText(amount, token), to },
  });
}
