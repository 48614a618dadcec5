import fastify, { type InjectOptions, type LightMyRequestResponse } from "fastify";
import { LRUCache } from "lru-cache";
import type { Adapter, AdapterPayload, Configuration } from "oidc-provider";
import { ACR, IDENTITY_PATH, PORTAL_PATH } from "../../protocol/api/identity";
import { hasPrivateScheme, isRegisteredRedirect } from "../../protocol/game/redirects";
import { anonymousClient, type Client } from "../../runtime/http/client";
import { HttpError } from "../../runtime/http/httpError";
import type { Log } from "../../runtime/log/log";
import type { Records } from "./records";
import type { Secrets } from "./secrets";
import { storedId, withoutId } from "./bearerTokens";

const TOKEN_SECONDS = 3_600;
const CODE_SECONDS = 60;
/**
 * Path to which `oidc-provider` redirects when a login is needed. This module handles the redirect itself, so browsers
 * never see it.
 */
const INTERACTION = "/interaction/";
/** The header of in-process requests that carries the visitor, as JSON, through the library to its adapters. */
const VISITOR = "x-visitor";

type Library = typeof import("oidc-provider");

export interface ProviderDeps {
  readonly records: Records;
  readonly secrets: Secrets;
  readonly log: Log;
  /** Returns the redirect URIs in a game's manifest, which is requested on the visitor's behalf. */
  readonly redirectsOf: (game: number, visitor: Client) => Promise<readonly string[]>;
}

export interface OpenIdProvider {
  /** Passes a visitor's request to `oidc-provider` in-process. */
  call(visitor: Client, request: InjectOptions): Promise<LightMyRequestResponse>;
  /**
   * Processes a game's authorization request, and returns the game's redirect URL with an authorization code or an
   * error. Without `login`, it only validates the request, and returns undefined if the request is valid.
   * @throws `REQUEST_REJECTED` if the request fails and there is no trusted redirect URI to report the error to.
   */
  authorize(
    visitor: Client,
    query: string,
    login?: { readonly accountId: string; readonly acr: string },
  ): Promise<string | undefined>;
}

/**
 * Sets up `oidc-provider` for an origin. The library's own pages, internal redirects and cookies never leave this
 * process.
 */
export async function openIdProvider(origin: string, deps: ProviderDeps): Promise<OpenIdProvider> {
  const library = await import("oidc-provider");
  const provider = new library.Provider(origin + IDENTITY_PATH, configurationOf(library, deps));
  provider.proxy = true;
  // The library treats a client as either a website or a native app, but one game can be both.
  provider.Client.prototype.redirectUriAllowed = function (uri) {
    return isRegisteredRedirect(this.redirectUris ?? [], uri);
  };
  provider.on("server_error", (_context, error) => deps.log.error({ error }, "request failed"));
  const inner = fastify();
  const handle = provider.callback();
  inner.addHook("onRequest", (request, reply) => void handle(request.raw, reply.hijack().raw));
  const { host, protocol } = new URL(origin);
  const own = { host, "x-forwarded-proto": protocol.slice(0, -1), accept: "application/json" };
  const call: OpenIdProvider["call"] = (visitor, request) =>
    inner.inject({ ...request, headers: { ...request.headers, ...own, [VISITOR]: JSON.stringify(visitor) } });

  const authorize: OpenIdProvider["authorize"] = async (visitor, query, login) => {
    const asked = new URLSearchParams(query);
    if ((asked.get("response_mode") ?? "query") !== "query") throw rejected("response_mode must be query");
    const begun = await call(visitor, { url: `${PORTAL_PATH}?${asked}` });
    const next = locationOf(begun);
    if (!next.startsWith(INTERACTION)) return next;
    const interaction = await provider.Interaction.find(next.slice(INTERACTION.length));
    if (interaction === undefined || login === undefined) return void (await interaction?.destroy());
    const grant = new provider.Grant({ accountId: login.accountId, clientId: `${interaction.params.client_id}` });
    grant.addOIDCScope("openid");
    interaction.result = { login, consent: { grantId: await grant.save() } };
    await interaction.persist();
    const cookie = begun.cookies.map(({ name, value }) => `${name}=${value}`).join("; ");
    const end = locationOf(await call(visitor, { url: `${PORTAL_PATH}/${interaction.uid}`, headers: { cookie } }));
    if (!end.startsWith(INTERACTION)) return end;
    await grant.destroy();
    throw rejected("The game requested a different account.");
  };
  return { call, authorize };
}

const rejected = (reason: string): HttpError => new HttpError(400, "REQUEST_REJECTED", reason);

function locationOf(response: LightMyRequestResponse): string {
  if (response.headers.location !== undefined) return response.headers.location;
  if (response.statusCode >= 500) throw new HttpError(503, "IDENTITY_UNAVAILABLE", "The login failed. Try again.");
  throw rejected(response.json<{ readonly error_description: string }>().error_description);
}

function configurationOf(library: Library, deps: ProviderDeps): Configuration {
  const off = { enabled: false };
  return {
    adapter: adapters(library, deps),
    jwks: { keys: [deps.secrets.signing as never] },
    routes: {
      authorization: PORTAL_PATH,
      ...Object.fromEntries(["token", "userinfo", "jwks"].map((name) => [name, `${IDENTITY_PATH}/${name}`])),
    },
    responseTypes: ["code"],
    scopes: ["openid"],
    clientAuthMethods: ["none"],
    acrValues: Object.values(ACR),
    claims: { openid: ["sub", "acr"] },
    allowOmittingSingleRegisteredRedirectUri: false,
    features: {
      devInteractions: off,
      dPoP: off,
      pushedAuthorizationRequests: off,
      resourceIndicators: off,
      rpInitiatedLogout: off,
    },
    ttl: {
      AccessToken: TOKEN_SECONDS,
      IdToken: TOKEN_SECONDS,
      Grant: TOKEN_SECONDS + CODE_SECONDS,
      AuthorizationCode: CODE_SECONDS,
      Interaction: CODE_SECONDS,
      Session: CODE_SECONDS,
    },
    interactions: { url: (_context, { uid }) => INTERACTION + uid },
    findAccount: (_context, sub) => ({ accountId: sub, claims: () => ({ sub }) }),
    expiresWithSession: () => false,
    renderError: (context, error) => {
      context.body = error;
    },
  };
}

/**
 * Creates the storage adapters for `oidc-provider`. Sessions are never stored, and an interaction is kept in memory
 * only during one call of `authorize`.
 */
function adapters({ Provider, errors }: Library, { records, redirectsOf }: ProviderDeps): (kind: string) => Adapter {
  const nothing = async (): Promise<undefined> => undefined;
  const none: Adapter = {
    upsert: nothing,
    find: nothing,
    findByUid: nothing,
    findByUserCode: nothing,
    consume: nothing,
    destroy: nothing,
    revokeByGrantId: nothing,
  };
  const running = new LRUCache<string, AdapterPayload>({ max: 1_000 });
  const special: Readonly<Record<string, Partial<Adapter>>> = {
    Session: {},
    Interaction: {
      upsert: async (id, payload) => void running.set(id, payload),
      find: async (id) => running.get(id),
      destroy: async (id) => void running.delete(id),
    },
    Client: {
      async find(id) {
        const given = Provider.ctx?.get(VISITOR);
        const visitor = given ? (JSON.parse(given) as Client) : anonymousClient("");
        const redirects = /^[1-9]\d{0,8}$/.test(id) ? await redirectsOf(Number(id), visitor) : [];
        if (redirects.length === 0) return undefined;
        return {
          client_id: id,
          application_type: redirects.some(hasPrivateScheme) ? "native" : "web",
          redirect_uris: [...redirects],
          token_endpoint_auth_method: "none",
        };
      },
    },
  };
  const stored = (kind: string): Partial<Adapter> => ({
    async upsert(id, payload, seconds = TOKEN_SECONDS) {
      const terms = { seconds, owner: payload.accountId ?? "", login: payload.grantId ?? "" };
      await records.put(kind, storedId(kind, id), withoutId(payload), terms);
    },
    async find(id) {
      const [found] = await records.find<AdapterPayload>(kind, "id", storedId(kind, id));
      const isUsed =
        kind === "AuthorizationCode" && (await records.find("UsedCode", "id", storedId("UsedCode", id))).length > 0;
      return found && { ...found.payload, jti: id, ...(isUsed && { consumed: true }) };
    },
    // The library checks a code before consuming it, so two concurrent requests could both pass its check.
    async consume(id) {
      const used = storedId("UsedCode", id);
      if (await records.put("UsedCode", used, {}, { seconds: 2 * CODE_SECONDS, isNew: true })) return;
      throw new errors.InvalidGrant("authorization code already consumed");
    },
    destroy: (id) => records.remove(kind, "id", storedId(kind, id)),
    revokeByGrantId: (login) => records.remove(kind, "login", login),
  });
  return (kind) => ({ ...none, ...(special[kind] ?? stored(kind)) });
}
