import { dataSlice } from "ethers";
import { GAME_ASSETS } from "../../../../protocol/abi/gameAssets";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { ITEM_LOCKBOX } from "../../../../protocol/abi/itemLockbox";
import type { SentItem } from "../../../../protocol/apps/items/itemBridgeApi";
import { ITEM_GAS, itemDelivery } from "../../../../protocol/apps/items/itemTransfer";
import { listReaderOf } from "../../chain/batchedReads";
import { emittedIn } from "../../chain/emitted";
import { Contract, simulate, type Chain } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { gather, type Position } from "../../chain/position";
import { explain } from "../../chain/explain";
import { asReverted } from "../../chain/reverted";
import { nativeTokenOf } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { plural, t } from "../../ui/language";
import { amountText, exactText, isSameAddress } from "../../ui/text";
import { itemUnit } from "../../chain/itemName";
import { requireOpenLane } from "../wallet/bridge/bridgeTransfer";
import { isListed, messageProgress } from "../wallet/bridge/progress";
import type { ItemRoute } from "../../chain/webApps";
import { approveItems } from "../../chain/itemReviews";

/**
 * A bridge transfer of game items. `fee` is the fee that was shown to the user, and the transaction pays exactly that
 * amount.
 */
export interface ItemBridgeTransfer extends ItemRoute {
  readonly receiver: string;
  readonly id: bigint;
  readonly amount: bigint;
  readonly fee: bigint;
}

/**
 * Returns the item bridge contract on a chain, either `ItemLockbox` or `BridgedItems`. Both have the same transfer
 * functions, so the lockbox ABI works for either.
 */
const endOn = (chain: Chain) =>
  new Contract(chain, chain.optional?.ItemLockbox ?? chain.optional?.BridgedItems ?? "", ITEM_LOCKBOX, [
    GAME_ASSETS,
    GATEWAY,
  ]);

export const itemFee = ({ from, to }: ItemRoute): Promise<bigint> => endOn(from).read("fee", [to.chainId, ITEM_GAS]);

/**
 * Checks that a transfer would be delivered successfully right now.
 * @throws UserFacingError if it would not.
 */
async function checkItemBridgeTransfer(
  sender: string,
  { from, to, receiver, id, amount }: ItemBridgeTransfer,
): Promise<void> {
  const source = endOn(from);
  const target = endOn(to);
  const { name } = to;
  if (!isSameAddress(await source.read("counterpartOn", [to.chainId]), target.address)) {
    throw new UserFacingError("ItemChainNotLinked", t("The item bridge to {name} is not open.", { name }));
  }
  const [{ capacity }, { available }, { minGas }] = await Promise.all([
    source.read("inboundLimit", [to.chainId, id]),
    target.read("inboundLimit", [from.chainId, id]),
    new Contract(to, to.gateway, GATEWAY).read("laneState", [from.chainId]),
    requireOpenLane(from, to, receiver),
  ]);
  const max = capacity < available ? capacity : available;
  if (amount > max) {
    throw new UserFacingError(
      "ItemLimitExceeded",
      plural(
        max,
        "You can bridge up to {count} item right now. The limit refills within a day.",
        "You can bridge up to {count} items right now. The limit refills within a day.",
      ),
    );
  }
  const delivery = itemDelivery(BigInt(from.chainId), source.address, { from: sender, to: receiver, id, amount });
  const gas = minGas > ITEM_GAS ? minGas : ITEM_GAS;
  await simulate(to, { ...target.call("receiveMessage", delivery), gas }, to.gateway).catch(async (error: unknown) => {
    const { code } = asReverted(error);
    // Only the recipient's ERC-1155 hook can revert without a known error.
    const reason =
      code === "ERC1155InvalidReceiver" || code === "REVERTED"
        ? t("The recipient cannot receive items.")
        : await explain(error);
    throw new UserFacingError(code, t("This transfer would fail on {name}. {reason}", { name, reason }));
  });
}

/** Bridges game items to another chain, after checking that the target chain would accept them. */
export async function bridgeItem(user: ConnectedAccount, transfer: ItemBridgeTransfer): Promise<void> {
  const { site, address } = user;
  const { from, to, receiver, id, amount, fee } = transfer;
  await checkItemBridgeTransfer(address, transfer);
  const end = endOn(from);
  const assets = site.contract("GameAssets", GAME_ASSETS);
  if (from === site.home && !(await assets.read("isApprovedForAll", [address, end.address]))) {
    const call = assets.call("setApprovalForAll", [end.address, true]);
    await approveItems(user, t("Approve the bridge to transfer your items"), call);
  }
  const unit = await itemUnit(site, id);
  const placeholders = { amount: exactText(amount, unit), name: to.name };
  await transact(user, {
    label: t("Send {amount} to {name}", placeholders),
    terms: {
      pays: { ...unit, amount },
      arrives: t("{amount} on {name}", placeholders),
      to: receiver,
      when: t("After the validators sign and deliver the transfer."),
      fee: exactText(fee, nativeTokenOf(from)),
    },
    call: end.call("send", [to.chainId, receiver, id, amount, 0, ITEM_GAS], fee),
  });
}

/**
 * Returns the connected account's listed item bridge transfers. They are collected from this browser's transaction
 * journal and from the indexer's list.
 */
export function itemBridgeTransfersOf(
  user: ConnectedAccount,
  indexed: readonly SentItem[],
): Promise<readonly Position[]> {
  const { site, address, journal } = user;
  const bridges = site.chains.map(({ optional }) => optional?.ItemLockbox ?? optional?.BridgedItems);
  const own = journal
    .entries()
    .flatMap((entry) => emittedIn(entry, bridges, ITEM_LOCKBOX, "ItemSent"))
    .map(({ args }) => args);
  const all = [...new Map([...own, ...indexed].map((sent) => [sent.sendId, sent])).values()];
  return gather([...all.entries()], async ([age, { sendId, id, amount }]): Promise<readonly Position[]> => {
    const [from, to] = [0, 8].map((at) =>
      site.chains.find(({ chainId }) => chainId === Number(dataSlice(sendId, at, at + 8))),
    );
    if (!from || !to || !isListed(site, sendId, age)) return [];
    const placeholders = { amount: amountText(BigInt(amount), await itemUnit(site, BigInt(id))), name: to.name };
    // Verify the indexer's data on-chain. The bridge stores no entry for a fabricated or reclaimed transfer.
    const record = [sendId, address, to.chainId, BigInt(id), BigInt(amount)] as const;
    const [isRecorded, progress] = await Promise.all([
      endOn(from).readWith(listReaderOf(from), "isRecorded", record),
      messageProgress(from, to, sendId),
    ]);
    (progress?.isFinished ? site.finished : site.awaited).add(sendId);
    if (!isRecorded || !isListed(site, sendId, age)) return [];
    const failure = {
      state: t("The transfer failed on {name}. You can reclaim your items, but not the fee.", placeholders),
      action: {
        label: t("Reclaim {amount}", placeholders),
        call: endOn(from).call("reclaim", [...record, address]),
        terms: { arrives: placeholders.amount },
      },
    };
    return [
      {
        key: sendId,
        title: t("{amount} to {name}", placeholders),
        link: `/explorer/messages/${sendId}`,
        ...(progress ?? failure),
      },
    ];
  });
}
