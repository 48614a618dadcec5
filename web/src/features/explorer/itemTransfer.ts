import type { WholeMessage } from "../../../../protocol/api/indexerApi";
import { readItemTransfer, type ItemTransfer } from "../../../../protocol/apps/items/itemTransfer";
import { readyNetwork } from "../../chain/networkState";
import { isSameAddress } from "../../ui/text";

/** Returns the pieces that a message of the site's bridge for items moves. They come from its payload, which its proof covers. */
export function itemTransferOf({ source, sender, payload }: WholeMessage): ItemTransfer | undefined {
  const ends = readyNetwork()?.onchain?.chains.find(({ chainId }) => chainId === source)?.optional;
  return isSameAddress(ends?.ItemLockbox ?? ends?.BridgedItems, sender) ? readItemTransfer(payload) : undefined;
}
