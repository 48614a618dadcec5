import type { ErrorCatalogue } from "../../contractErrors/explanation";

/** Errors of `ItemLockbox` and `BridgedItems`. */
export const ITEM_BRIDGE_ERRORS: ErrorCatalogue = {
  ItemChainAlreadyLinked: [
    "the item bridge is already linked to this chain",
    "use the existing link, which cannot be changed",
  ],
  ItemChainNotLinked: [
    "the item bridge is not linked to this chain",
    "choose the home chain, or a linked chain",
    "asset:link links one",
  ],
  InvalidItemRecipient: ["the receiver is the zero address", "specify a receiver"],
  ItemAmountOutOfRange: ["the amount is zero or above the item's daily limit", "send an amount from 1 to that limit"],
  ItemLimitExceeded: [
    "the amount exceeds what remains of the item's inbound limit",
    "send fewer, or wait for the limit to refill, which takes a day",
  ],
  ItemLimitNotHigher: ["an item's limit can only be raised", "specify a higher limit"],
  NotItemSender: [
    "only the original sender can reclaim items to a different account",
    "reclaim them to the sender's account",
  ],
  ERC1155InvalidReceiver: [
    "the receiver does not accept items",
    "use an externally owned account, or a contract that accepts ERC-1155 tokens",
  ],
};
