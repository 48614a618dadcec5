import type { ErrorCatalogue } from "./explanation";

/** Errors of `ItemLockbox` and `BridgedItems`. */
export const ITEM_BRIDGE_ERRORS: ErrorCatalogue = {
  ItemChainAlreadyLinked: ["this chain has its counterpart for items", "use that one: a link never changes"],
  ItemChainNotLinked: ["items do not cross to this chain", "name the home chain, or one that asset:link has linked"],
  InvalidItemRecipient: ["the receiver is the zero address", "name an account"],
  ItemAmountOutOfRange: ["no piece is sent, or more than the item's daily limit", "send from 1 to that limit at once"],
  ItemLimitExceeded: [
    "more pieces arrive than the item's limit admits now",
    "send fewer, or wait: it refills in a day",
  ],
  ItemLimitNotHigher: ["an item's limit can only rise", "name a higher one"],
  NotItemSender: ["only their sender reclaims pieces for another account", "reclaim them for the sender"],
  ERC1155InvalidReceiver: ["the receiver does not accept items", "name an account, or a contract that takes ERC-1155"],
};
