import { readItemTransfer } from "../../../../protocol/apps/items/itemTransfer";
import type { ItemTransferDecoder } from "../../chain/webApps";
import { isSameAddress } from "../../ui/text";

/** Decodes a message of the site's item bridge. The items come from its payload, which its proof covers. */
export const decodeTransfer: ItemTransferDecoder = ({ sender, payload }, { optional }) =>
  isSameAddress(optional?.ItemLockbox ?? optional?.BridgedItems, sender) ? readItemTransfer(payload) : undefined;
