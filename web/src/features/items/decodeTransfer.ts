import { readItemTransfer } from "../../../../protocol/apps/items/itemTransfer";
import type { ItemTransferDecoder } from "../../chain/webApps";
import { isSameAddress } from "../../ui/text";

/**
 * Decodes a cross-chain message from the site's item bridge, or returns undefined for any other sender. The items are
 * read from the message payload, which the message's proof covers.
 */
export const decodeTransfer: ItemTransferDecoder = ({ sender, payload }, { optional }) =>
  isSameAddress(optional?.ItemLockbox ?? optional?.BridgedItems, sender) ? readItemTransfer(payload) : undefined;
