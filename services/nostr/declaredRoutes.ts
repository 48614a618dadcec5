import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The Nostr relay's routes. See docs/specification/services/nostr.md#http-api. */
export const NOSTR_ROUTES: Routes = {
  "WS /nostr": "Connects to the relay.",
  "GET /nostr": "Returns the relay's information (NIP-11).",
  "GET /nostr/wearables/:account/:item": "Returns the `{ uri }` of the item's metadata.",
  ...SERVICE_ROUTES,
};
