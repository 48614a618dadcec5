import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The push service's routes. See docs/specification/services/push.md#http-api. */
export const PUSH_ROUTES: Routes = {
  "GET /push": "Returns `publicKey` and `expiresAt`.",
  "POST /push/subscribe":
    "Adds or renews a subscription. Takes `{ subscription, account, expiresAt, signature }`. Its errors include " +
    "`FORGED`, `EXPIRED` and `PUSH_HOST_UNLISTED`.",
  "POST /push/unsubscribe": "Deletes a subscription. Takes `{ endpoint }`.",
  "POST /push/tables": "Watches the table at a leaf index. Takes `{ index }`.",
  ...SERVICE_ROUTES,
};
