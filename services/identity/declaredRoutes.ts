import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The identity service's routes. See docs/specification/services/identity.md#http-api. */
export const IDENTITY_ROUTES: Routes = {
  "GET /identity/.well-known/openid-configuration": "Returns the OpenID discovery document.",
  "GET /identity/jwks": "Returns the key that signs ID tokens.",
  "POST /identity/token": "Redeems an authorization code.",
  "GET /identity/userinfo": "Returns the account of an access token.",
  "POST /identity/userinfo": "Returns the account of an access token.",
  "POST /identity/challenge":
    "Begins a login. Takes `{ query }`, and returns `{ nonce, issuedAt, providers }`. `query` is the query string of " +
    "the game's authorization request.",
  "POST /identity/provider": "Begins a login at a provider. Takes `{ provider }`, and returns `{ url, flow }`.",
  "POST /identity/login":
    "Completes a login. Takes `{ query, proof }` or `{ query, bound }`, and returns `{ redirect }`. `bound` is `{ " +
    "provider, flow, response }`. Its errors include `BAD_PROOF`, `REQUEST_REJECTED`, `KEY_NEEDED` and `NOT_BOUND`.",
  "POST /identity/account":
    "Shows and changes an account's logins and bindings. Takes `{ proof, end, bind, unbind }`, and returns `{ " +
    "logins, bindings, log }`. Optionally, `end` revokes a login, `bind` adds a binding and `unbind` removes one.",
  ...SERVICE_ROUTES,
};
