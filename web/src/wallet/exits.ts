import { ZeroAddress, getBytes, hexlify, keccak256 } from "ethers";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { exitFee, type SponsorAdvances } from "../../../protocol/api/siteNetwork";
import { PRICE_MARGIN } from "../../../protocol/layer2/entryPrice";
import { SdkError } from "../../../sdk/errors";
import { exitBytes } from "../../../sdk/layer2/exit";
import { LedgerAccount } from "../../../sdk/layer2/ledgerAccount";
import type { LeafNamed } from "../../../sdk/layer2/sequencerApi";
import { emittedIn } from "../chain/emitted";
import { HolderError } from "../chain/holderError";
import { amountOf, gather, type Position } from "../chain/position";
import type { Site, Token } from "../chain/site";
import { transact, type Holder } from "../chain/transact";
import { askSponsor, askToForce } from "../../../sdk/site/guest";
import { PostedApi } from "../../../sdk/site/postedApi";
import { chainSeconds } from "../../../sdk/site/server";
import { amountText, exactText, isSameAddress, momentText } from "../ui/text";
import { itemName } from "./itemName";
import {
  balancesIn,
  inParts,
  ledgerAccount,
  ledgerSigner,
  rollupOf,
  sequencerOf,
  takeFrom,
  unitOf,
  vaultOf,
} from "./layer2";
import { t } from "../ui/language";

type AnyExit = LeafNamed<"Exit" | "ItemExit">;

const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((total, amount) => total + amount, 0n);

/** Returns the wei of the largest withdrawal that the sponsor pays at once; zero if it does not answer. */
export const mostAtOnce = ({ server }: Site): Promise<bigint> =>
  askSponsor<SponsorAdvances>(server, "advances")
    .then(({ most }) => BigInt(most))
    .catch(() => 0n);

/** The fee for an advance, which is paid only if one is made. */
const feeOf = ({ network }: Site, { asset }: Token, amount: bigint): bigint =>
  asset === 0 ? exitFee(amount, BigInt(network.exitFee)) : 0n;

/** Says what arrives of withdrawals, when, and at what cost. @param most As `mostAtOnce` gives it. */
export function exitTerms(site: Site, token: Token, parts: readonly bigint[], most: bigint) {
  const [amount, fees] = [sum(parts), parts.map((part) => feeOf(site, token, part))];
  const [fee, time] = [
    exactText(sum(fees), token),
    momentText(chainSeconds(site.network) + site.network.challengeSeconds),
  ];
  const isFast = !fees.includes(0n) && amount <= most;
  return {
    arrives: exactText(amount - sum(fees), token),
    fee: isFast
      ? fee
      : sum(fees) === 0n
        ? t("None, or gas if you collect it yourself")
        : t("{fee}, only if it is paid earlier", { fee }),
    when: isFast ? t("Within a minute") : t("Around {time}. It cannot be called back.", { time }),
  };
}

async function reviewExit({ site, review }: Holder, token: Token, parts: readonly bigint[], to: string, most: bigint) {
  const what = amountText(sum(parts), token);
  await review({
    title: t("Cash out {what}", { what }),
    leaves: exactText(sum(parts), token),
    to,
    ...exitTerms(site, token, parts, most),
  });
}

/** Withdraws to the home chain, after a review. Throws `FORCED` if the sequencer has not taken it and the sponsor has. */
export async function cashOut(holder: Holder, token: Token, amount: bigint, to: string): Promise<void> {
  const { site } = holder;
  const [parts, most] = await Promise.all([takeFrom(holder, token, amount), mostAtOnce(site)]);
  await reviewExit(
    holder,
    token,
    parts.map((part) => part.amount),
    to,
    most,
  );
  let isForced = false;
  await inParts(parts, token, async (part) => {
    const account = await ledgerAccount(holder, part.account);
    try {
      site.awaited.add((await account.withdraw(part, part.amount, to, feeOf(site, token, part.amount))).exit.index);
    } catch (error) {
      const signed = error instanceof SdkError ? error.context.signed : undefined;
      if (typeof signed !== "string" || !(await isSponsored(site, signed))) throw error;
      isForced = true;
    }
  });
  if (isForced)
    throw new HolderError(
      "FORCED",
      t(
        "The game server did not take your withdrawal. This site sends it through the blockchain instead, which takes longer.",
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
export async function forceOut(holder: Holder, token: Token, to: string): Promise<void> {
  const { site, address } = holder;
  const posted = new PostedApi(site.server);
  const [balance] = balancesIn(await posted.accountsOf(address), token.asset);
  if (!balance?.amount) throw new HolderError("TOO_LITTLE", t("The last batch shows nothing of this as yours."));
  const { index: from, amount, asset } = balance;
  await reviewExit(holder, token, [amount], to, 0n);
  const withdrawal = {
    kind: "Withdraw",
    from,
    amount,
    receiver: getBytes(to),
    fee: feeOf(site, token, amount),
  } as const;
  const account = new LedgerAccount(posted, balance.account, await ledgerSigner(holder));
  const signed = hexlify(await account.signOnly(withdrawal, { asset }));
  const refusal = await askToForce(site.server, signed).catch(({ code }: { readonly code: string }) => code);
  if (refusal === undefined) return;
  // A second entry for the same nonce would cost its price, and do nothing.
  if (["FORCING_ANOTHER", "NOT_APPLICABLE"].includes(refusal))
    throw new HolderError(
      refusal,
      t("An earlier transaction of yours is still on its way. Try again after the next batch."),
    );
  const price = PRICE_MARGIN * (await rollupOf(site).read("forcePrice", [signed]));
  await transact(holder, {
    label: t("Cash out through the blockchain"),
    call: rollupOf(site).call("force", [signed], price),
  });
}

/** Returns the holder's deposits that layer 2 has not credited, and the exits that layer 1 has not paid. */
export async function inTransit(holder: Holder): Promise<readonly Position[]> {
  const { site, address, journal } = holder;
  const api = sequencerOf(site);
  const [{ pending }, leaves] = await Promise.all([api.info(), api.exitsOf(address.toLowerCase())]);
  const deposits = journal.entries().flatMap(({ id, logs = [] }): Position[] => {
    const { args } = emittedIn({ logs }, [site.contracts.RollupVault], ROLLUP_VAULT, "Deposited")[0] ?? {};
    if (args === undefined || (args.entry as bigint) < pending.queue || !isSameAddress(args.to, address)) return [];
    const holds = amountOf(args.amount as bigint, unitOf(site, Number(args.asset)));
    const amount = amountText(holds.amount, holds);
    return [
      {
        key: id,
        title: t("Deposit of {amount}", { amount }),
        state: t("Paid in. It is ready to play in a moment."),
        holds,
        isMoving: true,
      },
    ];
  });
  return [...deposits, ...(await gather(leaves.toReversed(), (exit) => exitPosition(holder, exit)))];
}

async function exitPosition(holder: Holder, exit: AnyExit): Promise<readonly Position[]> {
  const { site, address } = holder;
  const holds = exit.kind === "Exit" ? amountOf(exit.amount - exit.fee, unitOf(site, exit.asset)) : undefined;
  const amount =
    exit.kind === "Exit"
      ? amountText(exit.amount, unitOf(site, exit.asset))
      : `${exit.amount} × ${await itemName(site, exit.id)}`;
  const names = {
    key: `exit-${exit.index}`,
    title: t("Cash-out of {amount}", { amount }),
    link: `/explorer/leaves/${exit.index}`,
  };
  if (await isPaid(site, exit))
    return site.awaited.has(exit.index) ? [{ ...names, state: await paidState(site, exit) }] : [];
  site.awaited.add(exit.index);
  const progress = await exitState(holder, exit, amount);
  // Refused until the exit is posted.
  if (exit.kind === "Exit" && exit.asset === 0)
    askSponsor(site.server, "claims", { leaf: exit.index }).catch(() => undefined);
  return [{ ...names, ...progress, holds: isSameAddress(exit.receiver, address) ? holds : undefined }];
}

/** The vault keeps coins that their receiver does not accept. */
async function paidState(site: Site, exit: AnyExit): Promise<string> {
  const isCoin = exit.kind === "Exit" && exit.asset === 0;
  if (!isCoin || (await vaultOf(site).read("owed", [exit.receiver, ZeroAddress])) === 0n) return t("Paid");
  return t("This receiver has refused a payment, and must withdraw it from the vault.");
}

/** True if layer 1 has paid an exit's receiver, by a claim or by an advance. */
async function isPaid(site: Site, exit: AnyExit): Promise<boolean> {
  const id = exit.kind === "Exit" ? keccak256(exitBytes(exit)) : exit.index;
  if (site.finished.has(id)) return true;
  const vault = vaultOf(site);
  const [payer, isClaimed] =
    exit.kind === "Exit"
      ? await vault.read<[string, boolean]>("advanceOf", [id])
      : [ZeroAddress, await vault.read<boolean>("isClaimed", [id])];
  if (isClaimed || payer !== ZeroAddress) site.finished.add(id);
  return site.finished.has(id);
}

/** Time after its batch in which an exit's advance is expected. */
const ADVANCE_SECONDS = 120n;

async function exitState(
  { site, store }: Holder,
  exit: AnyExit,
  amount: string,
): Promise<Omit<Position, "key" | "title">> {
  const api = sequencerOf(site);
  const { index: leaf, receiver } = exit;
  const final = await api.proof(leaf, "final");
  // The vault pays what the proof's leaf says, whichever exit it is shown for.
  if (final !== undefined && (exit.kind !== "Exit" || final.leaf === exitBytes(exit))) {
    const action = {
      label: t("Claim {amount}", { amount }),
      call: vaultOf(site).call("claimExit", [final.batch, final]),
    };
    return { state: t("Ready to be collected. It is paid to {receiver}, and to nobody else.", { receiver }), action };
  }
  // Proofs are of the newest batch: the first one seen gives the date.
  const key = `exit:${site.network.id}:${leaf}`;
  const postedAt = store.getItem(key) ?? (await api.proof(leaf, "posted"))?.batch.postedAt;
  if (postedAt === undefined) return { state: t("On its way, also with this page closed."), isMoving: true };
  store.setItem(key, `${postedAt}`);
  const [from, until] = [BigInt(postedAt), BigInt(postedAt) + BigInt(site.network.challengeSeconds)];
  const isMoving = exit.kind === "Exit" && exit.fee > 0n && chainSeconds(site.network) < from + ADVANCE_SECONDS;
  const time = momentText(until);
  return { state: t("On its way. It is due by {time}.", { time }), lock: { from, until }, isMoving };
}
