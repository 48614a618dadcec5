import type { MarketplaceAbi } from "../../../protocol/abi/marketplace";
import type { Handlers } from "./handler";

/**
 * Event handlers for `Marketplace`. They record order cancellations directly, because the parcel map shows many orders
 * at once and simulating each would be too slow.
 */
export const MARKET_HANDLERS: Handlers<MarketplaceAbi> = {
  OrderCancelled({ changes, text }) {
    changes.update("made", `${text("maker")}:${text("orderHash")}`, (id) => {
      if (id !== undefined) changes.set("order", id, undefined);
      return undefined;
    });
  },
  CounterRaised: ({ changes, text }) => changes.set("counter", text("maker"), text("counter")),
};
