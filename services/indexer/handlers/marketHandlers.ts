import type { MarketplaceAbi } from "../../../protocol/abi/marketplace";
import type { Handlers } from "./handler";

/** Handlers of `Marketplace`. They end orders without a simulation, for which a map of parcels has no time. */
export const MARKET_HANDLERS: Handlers<MarketplaceAbi> = {
  OrderCancelled({ changes, text }) {
    changes.update("made", `${text("maker")}:${text("orderHash")}`, (id) => {
      if (id !== undefined) changes.set("order", id, undefined);
      return undefined;
    });
  },
  CounterRaised: ({ changes, text }) => changes.set("counter", text("maker"), text("counter")),
};
