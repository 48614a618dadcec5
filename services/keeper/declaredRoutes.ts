import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The keeper's routes. See docs/specification/services/keeper.md#http-api. */
export const KEEPER_ROUTES: Routes = {
  "GET /keeper": "Returns `{ payee }`, the address for which calls to `Polls` must be signed.",
  "POST /keeper/polls":
    "Submits a registration or a secret vote. Takes `{ data }`, and returns `{ hash }`. Its errors include " +
    "`PAY_TOO_LOW`, `OVERTAKEN`, `KEEPER_BALANCE_LOW` and those of the contract.",
  ...SERVICE_ROUTES,
};
