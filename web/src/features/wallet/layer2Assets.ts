import { payable } from "../../../../sdk/layer2/l2Account";
import { firstItems, type LeafNamed } from "../../../../sdk/layer2/sequencerApi";
import type { WalletAsset } from "./assets";
import type { Found } from "../../chain/events";
import { UserFacingError } from "../../ui/userFacingError";
import { itemUnit } from "../../chain/itemName";
import {
  accountsOf,
  balancesIn,
  inParts,
  requireKey,
  requireL2Funds,
  sendOnLayer2,
  findAccounts,
  sequencerOf,
  takeFrom,
  totalOf,
  type Balance,
} from "../../chain/layer2";
import type { PartialEntry } from "../../chain/journal";
import type { Site, Token } from "../../chain/site";
import type { ConnectedAccount } from "../../chain/transact";
import { amountText, shortHex, type Unit } from "../../ui/text";
import { t } from "../../ui/language";

const place = t("Layer 2");

/** Returns an account's native token, listed token and item balances on layer 2. */
export async function assetsOnLayer2(site: Site, account: string): Promise<Found<WalletAsset>> {
  const { rows: accounts, isComplete } = await findAccounts(site, account);
  const held = await Promise.all(
    accounts.map(({ index }) => firstItems((after) => sequencerOf(site).itemsOf(index, after))),
  );
  const tokens = site.tokens
    .filter(({ asset }) => asset !== undefined)
    .map((token): WalletAsset => {
      const { symbol, decimals, asset } = token;
      const amount = totalOf(balancesIn(accounts, asset));
      const send: WalletAsset["send"] = (user, to, wanted) => pay(user, token, to, wanted === "all" ? amount : wanted);
      return { key: `asset-${asset}`, place, symbol, decimals, amount, free: amount, send };
    });
  const items = held.flatMap(({ rows }) => rows).filter(({ amount }) => amount > 0n);
  const named = await Promise.all(items.map((item) => itemOf(site, item)));
  return { rows: [...tokens, ...named], isComplete: isComplete && held.every((each) => each.isComplete) };
}

const transferLabel = (amount: bigint, unit: Unit, to: string): string =>
  t("Send {amount} to {address}", { amount: amountText(amount, unit), address: shortHex(to) });

function reviewTransfer(
  { review }: ConnectedAccount,
  amount: bigint,
  unit: Unit,
  to: string,
  isNew = false,
): Promise<void> {
  const title = transferLabel(amount, unit, to);
  const warning = t(
    "This address has never been used on layer 2. Exchanges and smart wallets cannot receive layer 2 transfers, so use Withdraw to send to one.",
  );
  const terms = { title, pays: { ...unit, amount }, to, when: t("Instantly, on layer 2."), fee: t("None") };
  return review({ ...terms, ...(isNew && { warning }) });
}

/**
 * Transfers a token on layer 2, after the user has reviewed the terms.
 * @param resumed The payment whose rest this is.
 */
export async function pay(
  user: ConnectedAccount,
  token: Token,
  receiver: string,
  amount: bigint,
  resumed?: PartialEntry,
): Promise<void> {
  await requireKey(user.site, receiver);
  let to = balancesIn(await accountsOf(user.site, receiver), token.asset)[0]?.index;
  const own = balancesIn(await accountsOf(user.site, user.address), token.asset);
  // A deposit goes to the largest balance, which has to cover what the others do not.
  if (totalOf(own) < amount) await requireL2Funds(user, token, amount - totalOf(own.slice(1)), t("send"));
  const parts = (await takeFrom(user, token, amount)).flatMap(payableParts);
  await reviewTransfer(user, amount, token, receiver, to === undefined);
  const label = transferLabel(amount, token, receiver);
  await inParts(
    user,
    { kind: "transfer", label, token, receiver, parts, resumed },
    ({ account, index, asset, amount: part }, recorder) =>
      sendOnLayer2(user, { label: transferLabel(part, token, receiver), account, recorder }, async (client) => {
        if (to === undefined) [, to] = (await client.transferToNew(index, receiver, part, asset)).leaves;
        else await client.transfer(index, to, part, { receiver, asset });
      }),
  );
}

/**
 * Splits an amount into parts that a layer 2 transfer can encode. A transfer has about ten significant digits, so a
 * more precise amount needs additional transfers.
 */
function payableParts(part: Balance): readonly Balance[] {
  const amount = payable(part.amount);
  return amount === 0n ? [] : [{ ...part, amount }, ...payableParts({ ...part, amount: part.amount - amount })];
}

async function itemOf(site: Site, item: LeafNamed<"Item">): Promise<WalletAsset> {
  const { index, id, amount } = item;
  const unit = await itemUnit(site, id);
  const send: WalletAsset["send"] = async (user, owner, wanted) => {
    const [[to]] = await Promise.all([accountsOf(user.site, owner), requireKey(user.site, owner)]);
    if (to === undefined) {
      throw new UserFacingError(
        "NO_ACCOUNT",
        t("The recipient has no layer 2 account yet. Send them some funds first to create one."),
      );
    }
    const quantity = wanted === "all" ? amount : wanted;
    await reviewTransfer(user, quantity, unit, owner);
    return sendOnLayer2(user, { label: transferLabel(quantity, unit, owner), account: item.account }, (client) =>
      client.transferItem(item, { index: to.index, owner }, quantity),
    );
  };
  return { key: `leaf-${index}`, place, ...unit, amount, free: amount, send };
}
