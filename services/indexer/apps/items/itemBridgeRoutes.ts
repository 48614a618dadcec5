import { bridgedItemsSchema } from "../../../../protocol/apps/items/itemBridgeApi";
import { PARAMETER, route, type Route } from "../../route";

const MAX_ROWS = 100;

/**
 * The GET route for the item bridge. Anyone can fill an account's `held` list by sending it items, but only the account
 * itself can add to `sent`.
 */
export const ITEM_BRIDGE_ROUTES: readonly Route[] = [
  route({
    path: "/bridged-items",
    summary: "Get an account's items on other chains and its item bridge transfers",
    cost: "stored",
    input: { account: PARAMETER.address },
    output: bridgedItemsSchema,
    async handler({ store }, { account }) {
      const held = [...(await store.entitiesAfter("bridged", `${account}:`, "", MAX_ROWS + 1)).values()];
      const sent = [...(await store.entitiesUnder("sentItem", `${account}:`, "~", MAX_ROWS)).values()];
      return { held: held.slice(0, MAX_ROWS), sent, isComplete: held.length <= MAX_ROWS };
    },
  }),
];
