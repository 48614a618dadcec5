import { getBytes, hexlify } from "ethers";
import { exitFee, type FastWithdrawalLimit } from "../../../../protocol/api/siteNetwork";
import { PRICE_MARGIN } from "../../../../protocol/layer2/l1QueueFee";
import { SdkError } from "../../../../sdk/errors";
import { L2Account } from "../../../../sdk/layer2/l2Account";
import { askSponsor, askToForce } from "../../../../sdk/site/sponsor";
import { UserFacingError } from "../../ui/userFacingError";
import type { Site, Token } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { PostedApi } from "../../../../sdk/site/postedApi";
import { chainSeconds } from "../../../../sdk/site/server";
import { amountText, exactText, momentText } from "../../ui/text";
import { balancesIn, inParts, l2Account, l2Signer, rollupOf, takeFrom } from "../../chain/layer2";
import { t } from "../../ui/language";

const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((total, amount) => total + amount, 0n);

/** Returns the wei of the largest withdrawal that the sponsor pays at once; zero if it does not answer. */
export const maxInstantWithdrawal = ({ server }: Site): Promise<bigint> =>
  askSponsor<FastWithdrawalLimit>(server, "fast-withdrawals")
    .then(({ max }) => BigInt(max))
    .catch(() => 0n);

/** The fee for an advance, which is paid only if one is made. */
const feeOf = ({ network }: Site, { asset }: Token, amount: bigint): bigint =>
  asset === 0 ? exitFee(amount, BigInt(network.exitFee)) : 0n;

/** Says what arrives of withdrawals, when, and at what cost. @param max As `maxInstantWithdrawal` gives it. */
export function exitTerms(site: Site, token: Token, parts: readonly bigint[], max: bigint) {
  const [amount, fees] = [sum(parts), parts.map((part) => feeOf(site, token, part))];
  const [fee, time] = [
    exactText(sum(fees), token),
    momentText(chainSeconds(site.network) + site.network.challengeSeconds),
  ];
  const isFast = !fees.includes(0n) && amount <= max;
  return {
    arrives: exactText(amount - sum(fees), token),
    fee: isFast
      ? fee
      : sum(fees) === 0n
        ? t("None, or gas if you claim it yourself")
        : t("{fee}, only if paid out early", { fee }),
    when: isFast ? t("Within a minute") : t("Around {time}. This cannot be undone.", { time }),
  };
}

async function reviewExit(
  { site, review }: ConnectedAccount,
  token: Token,
  parts: readonly bigint[],
  to: string,
  max: bigint,
) {
  const what = amountText(sum(parts), token);
  await review({
    title: t("Withdraw {what}", { what }),
    leaves: exactText(sum(parts), token),
    to,
    ...exitTerms(site, token, parts, max),
  });
}

/** Withdraws to the home chain, after a review. Throws `FORCED` if the sequencer has not taken it and the sponsor has. */
export async function cashOut(user: ConnectedAccount, token: Token, amount: bigint, to: string): Promise<void> {
  const { site } = user;
  const [parts, max] = await Promise.all([takeFrom(user, token, amount), maxInstantWithdrawal(site)]);
  await reviewExit(
    user,
    token,
    parts.map((part) => part.amount),
    to,
    max,
  );
  let isForced = false;
  await inParts(parts, token, async (part) => {
    const account = await l2Account(user, part.account);
    try {
      site.awaited.add((await account.withdraw(part, part.amount, to, feeOf(site, token, part.amount))).exit.index);
    } catch (error) {
      const signed = error instanceof SdkError ? error.context.signed : undefined;
      if (typeof signed !== "string" || !(await isSponsored(site, signed))) throw error;
      isForced = true;
    }
  });
  if (isForced)
    throw new UserFacingError(
      "FORCED",
      t(
        "The game server did not confirm your withdrawal, so this site is sending it on-chain instead. This takes longer.",
      ),
    );
}

const isSponsored = ({ server }: Site, signed: string): Promise<boolean> =>
  askToForce(server, signed).then(
    () => true,
    () => false,
  );

/**
 * Withdraws the largest balance of the last posted batch without asking the sequencer. The sponsor queues it on layer 1;
 * if it will not, the holder does.
 */
export async function forceOut(user: ConnectedAccount, token: Token, to: string): Promise<void> {
  const { site, address } = user;
  const posted = new PostedApi(site.server);
  const [balance] = balancesIn(await posted.accountsOf(address), token.asset);
  if (!balance?.amount)
    throw new UserFacingError("TOO_LITTLE", t("You have no balance of this token in the last posted batch."));
  const { index: from, amount, asset } = balance;
  await reviewExit(user, token, [amount], to, 0n);
  const withdrawal = {
    kind: "Withdraw",
    from,
    amount,
    receiver: getBytes(to),
    fee: feeOf(site, token, amount),
  } as const;
  const account = new L2Account(posted, balance.account, await l2Signer(user));
  const signed = hexlify(await account.signOnly(withdrawal, { asset }));
  const rejection = await askToForce(site.server, signed).catch(({ code }: { readonly code: string }) => code);
  if (rejection === undefined) return;
  // A second entry for the same nonce would cost its price, and do nothing.
  if (rejection === "FORCE_ALREADY_PENDING" || rejection === "NOT_APPLICABLE")
    throw new UserFacingError(rejection, t("You have an earlier transaction pending. Try again after the next batch."));
  const price = PRICE_MARGIN * (await rollupOf(site).read("forcePrice", [signed]));
  await transact(user, {
    label: t("Force withdrawal"),
    call: rollupOf(site).call("force", [signed], price),
  });
}
