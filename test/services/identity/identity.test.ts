import { join } from "node:path";
import { expect } from "chai";
import { type BaseWallet } from "ethers";
import fastify from "fastify";
import type { Configuration } from "openid-client";
import { startStandIn } from "../../../devnet/site/standInProvider";
import {
  PROOF_SECONDS,
  PROVIDERS,
  loginMessage,
  type AccountLogins,
  type Greeting,
  type Proof,
  type ProviderResponse,
  type ProviderName,
} from "../../../protocol/api/identity";
import { freePort } from "../../../devnet/nodes/nodes";
import { registerErrorHandlers } from "../../../runtime/http/httpError";
import { createLog } from "../../../runtime/log/log";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { openPostgres } from "../../../runtime/sql/postgres";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { systemClock } from "../../../runtime/systemClock";
import { ask } from "../../../sdk/site/server";
import { identitySettings } from "../../../services/identity/identityConfig";
import { IDENTITY_SCHEMA, Records, sweep, type IdentityTables } from "../../../services/identity/records";
import { startIdentity } from "../../../services/identity/startIdentity";
import { addIdentityProxy } from "../../../services/web/identityProxy";
import { startPostgres } from "../../support/store/postgres";
import { temporaryFolder } from "../../support/temporaryFolder";
import { randomWallet } from "../../support/randomWallet";
import { migrate } from "../../../runtime/sql/migrate";
import { openSecrets } from "../../../services/identity/secrets";
import { SecretBox } from "../../../services/secrets/secretBox";
import { sql } from "kysely";

const CHAIN_ID = 97;
const LOCAL = { host: "127.0.0.1", port: 0 } as const;
const log = createLog({ operator: "test", level: "silent" }, process.stdout);
const pageOf = (game: number): string => `https://game${game}.example/back`;
const NATIVE = ["http://[::1]/back", "com.example.game:/back"];

/** The code of a refusal: the service's, or OAuth's. */
const failureOf = (attempt: Promise<unknown>): Promise<unknown> =>
  attempt.then(
    () => "none",
    ({ error, code, status }: Record<string, unknown>) => error ?? (status === 401 ? status : code),
  );

describe("Identity service (OpenID Connect), tested with openid-client", () => {
  const stops: (() => Promise<unknown>)[] = [];
  let client: typeof import("openid-client");
  let origin = "";
  let files = "";
  let service = "";
  let secretsKeyFile = "";
  let sqlite = "";
  let siteSettings: { readonly origin: string };
  let aheadMs = 0;

  /** Runs the service behind the pages' proxy, and returns the URLs of both. */
  async function startSite(
    store: StoreLocation,
    { origin, ...settings }: { readonly origin?: string },
    port = 0,
  ): Promise<readonly [string, string]> {
    const config = {
      ...identitySettings.parse(settings),
      origin,
      ...LOCAL,
      store,
      secretsKeyFile,
      files,
      chainId: CHAIN_ID,
      proxies: [LOCAL.host],
    };
    const { address, closables } = await startIdentity(config, log, {
      ...systemClock,
      now: () => Date.now() + aheadMs,
    });
    return [
      await startProxy(
        address,
        port,
        closables.map(({ close }) => close),
      ),
      address,
    ];
  }

  async function startProxy(
    upstream: string,
    port = 0,
    behind: readonly (() => Promise<unknown>)[] = [],
  ): Promise<string> {
    const web = fastify({ forceCloseConnections: true });
    registerErrorHandlers(web, log);
    await addIdentityProxy(web, upstream);
    stops.unshift(() => web.close(), ...behind);
    return web.listen({ ...LOCAL, port });
  }

  before(async () => {
    client = await import("openid-client");
    const host = fastify({ forceCloseConnections: true });
    host.get<{ Params: { id: string } }>("/games/:id", async ({ params: { id } }, reply) =>
      Number(id) > 3
        ? reply.status(404).send({ error: "UNKNOWN" })
        : {
            manifest:
              id === "3"
                ? {}
                : { redirects: [pageOf(Number(id)), "http://127.0.0.1/back", ...(id === "2" ? NATIVE : [])] },
          },
    );
    files = await host.listen(LOCAL);
    const folder = temporaryFolder("identity-");
    secretsKeyFile = join(folder, "key-server.key");
    const port = await freePort();
    origin = `http://127.0.0.1:${port}`;
    const google = await startStandIn("google", origin, folder);
    const apple = await startStandIn("apple", origin, folder);
    stops.push(() => host.close(), google.stop, apple.stop);
    const settings = { origin, google: google.settings, apple: apple.settings };
    siteSettings = settings;
    sqlite = join(folder, "identity.sqlite");
    [, service] = await startSite({ sqlite }, settings, port);
  });
  afterEach(() => {
    aheadMs = 0;
  });
  after(async () => {
    for (const stop of stops) await stop();
  });

  const post = <Value>(name: string, body: object, at = origin) =>
    ask<Value>({ origin: at, fetcher: fetch }, `/identity/${name}`, body);
  const configOf = (game: number, at = origin): Promise<Configuration> =>
    client.discovery(new URL(`${at}/identity`), `${game}`, undefined, client.None(), {
      execute: [client.allowInsecureRequests, client.enableNonRepudiationChecks],
    });

  /** A game's request, and its way to redeem the answer. */
  async function requestOf(game: number, more = {}, at = origin) {
    const config = await configOf(game, at);
    const pkceCodeVerifier = client.randomPKCECodeVerifier();
    const url = client.buildAuthorizationUrl(config, {
      redirect_uri: pageOf(game),
      scope: "openid",
      code_challenge_method: "S256",
      code_challenge: await client.calculatePKCECodeChallenge(pkceCodeVerifier),
      ...more,
    });
    expect(url.origin + url.pathname).to.equal(`${at}/login`);
    const redeem = ({ redirect }: { redirect: string }, by = config, verifier = pkceCodeVerifier) =>
      client.authorizationCodeGrant(by, new URL(redirect), { pkceCodeVerifier: verifier, idTokenExpected: true });
    return { config, query: url.search.slice(1), redeem };
  }

  async function proofOf(
    player: BaseWallet,
    query?: string,
    { signer = player, at = origin, signedFor = at }: { signer?: BaseWallet; at?: string; signedFor?: string } = {},
  ) {
    const { nonce, issuedAt } = await post<Greeting>("challenge", {}, at);
    const fields = { address: player.address, nonce, issuedAt };
    const signature = await signer.signMessage(loginMessage({ origin: signedFor, chainId: CHAIN_ID }, fields, query));
    return { ...fields, signature };
  }

  const send = (query: string, by: object, at = origin) => post<{ redirect: string }>("login", { query, ...by }, at);
  const accountOf = (proof: Proof, change = {}, at = origin) =>
    post<AccountLogins>("account", { proof, ...change }, at);

  async function logIn(player: BaseWallet, game: number, more = {}, at = origin) {
    const request = await requestOf(game, more, at);
    return { ...request, back: await send(request.query, { proof: await proofOf(player, request.query, { at }) }, at) };
  }

  /** Logs in at a provider as a browser does, and returns what the site's page gets. */
  async function visit(provider: ProviderName, name: string): Promise<ProviderResponse> {
    const { url, flow } = await post<Record<"url" | "flow", string>>("provider", { provider });
    const begun = await fetch(url, { redirect: "manual" });
    const cookie = begun.headers
      .getSetCookie()
      .map((each) => each.split(";")[0])
      .join("; ");
    const follow = (from: Response, more = "") =>
      fetch(new URL(from.headers.get("location") + more, url), { redirect: "manual", headers: { cookie } });
    const end = await follow(await follow(begun, `?name=${name}`));
    if (provider === "google") {
      return { provider, flow, response: new URL(`${end.headers.get("location")}`).search.slice(1) };
    }
    const fields = [...(await end.text()).matchAll(/name="(\w+)" value="([^"]*)"/g)].map(
      ([, key = "", value = ""]): [string, string] => [key, value],
    );
    const posted = await fetch(`${origin}/login/back`, {
      method: "POST",
      body: new URLSearchParams(fields),
      redirect: "manual",
    });
    return { provider, flow, response: `${posted.headers.get("location")}`.replace("/login/back#", "") };
  }

  it("gives two games the player's address as sub, with one-hour access tokens and no refresh token [IDENTITY-1]", async () => {
    const ada = randomWallet();
    for (const game of [1, 2]) {
      const { config, back, redeem } = await logIn(ada, game, { prompt: "login", max_age: "0" });
      const tokens = await redeem(back);
      expect(tokens.claims()).to.include({ sub: ada.address, aud: `${game}`, acr: "key" });
      expect([tokens.expires_in, tokens.refresh_token]).to.deep.equal([3_600, undefined]);
      expect(await client.fetchUserInfo(config, tokens.access_token, ada.address)).to.include({ sub: ada.address });
    }
  });

  it("responds with BAD_PROOF to a login signature from another key, for another site or request, reused or expired [IDENTITY-2]", async () => {
    const ada = randomWallet();
    const { query } = await requestOf(1);
    const other = await requestOf(1);
    const used = await proofOf(ada, query);
    const late = await proofOf(ada, query);
    await send(query, { proof: used });
    const proofs = [
      await proofOf(ada, query, { signer: randomWallet() }),
      await proofOf(ada, query, { signedFor: "https://thief.example" }),
      await proofOf(ada, other.query),
      await proofOf(ada),
      used,
      { ...late, signature: "0x" },
    ];
    for (const proof of proofs) expect(await failureOf(send(query, { proof }))).to.equal("BAD_PROOF");
    expect(await failureOf(accountOf(late))).to.equal("BAD_PROOF");
    aheadMs = 1_000 * PROOF_SECONDS;
    expect(await failureOf(send(query, { proof: late }))).to.equal("BAD_PROOF");
  });

  it("redirects only to a URI in the game's manifest, and issues no authorization code without PKCE [IDENTITY-3]", async () => {
    const ada = randomWallet();
    const foreign = [
      [1, { redirect_uri: pageOf(2) }],
      [1, { redirect_uri: `${pageOf(1)}/more` }],
      [3, {}],
      [4, {}],
      [1, { response_mode: "form_post" }],
    ] as const;
    for (const [game, more] of foreign) expect(await failureOf(logIn(ada, game, more))).to.equal("REQUEST_REJECTED");
    const { back, redeem } = await logIn(ada, 1, { code_challenge: "", code_challenge_method: "" });
    expect(await failureOf(redeem(back))).to.equal("invalid_request");
    const { query } = await requestOf(1, { prompt: "none" });
    expect((await post<Greeting>("challenge", { query })).rejection).to.contain(`${pageOf(1)}?error=login_required`);
    expect(await accountOf(await proofOf(ada))).to.deep.equal({ logins: [], bindings: [], log: [] });
  });

  it("redirects a native game's login to any loopback port, or to the game's custom URI scheme [IDENTITY-3]", async () => {
    for (const [game, uri, recipient] of [
      [1, "http://127.0.0.1:50123/back", "http://127.0.0.1:50123"],
      [2, "http://[::1]:50124/back", "http://[::1]:50124"],
      [2, "com.example.game:/back", "com.example.game"],
    ] as const) {
      const ada = randomWallet();
      const { back, redeem } = await logIn(ada, game, { redirect_uri: uri });
      expect(back.redirect.split("?")[0]).to.equal(uri);
      expect((await redeem(back)).claims()).to.include({ sub: ada.address, aud: `${game}` });
      expect((await accountOf(await proofOf(ada))).log[0]).to.include({ origin: recipient });
    }
  });

  it("binds a native game's authorization code to its loopback port and to PKCE [IDENTITY-4]", async () => {
    const ada = randomWallet();
    const native = { redirect_uri: "http://127.0.0.1:50123/back" };
    const { back, redeem } = await logIn(ada, 2, native);
    expect(await failureOf(redeem({ redirect: back.redirect.replace(":50123", ":50124") }))).to.equal("invalid_grant");
    const unprotected = await logIn(ada, 2, { ...native, code_challenge: "", code_challenge_method: "" });
    expect(await failureOf(unprotected.redeem(unprotected.back))).to.equal("invalid_request");
    for (const uri of ["http://127.0.0.1:50123/other", ...NATIVE]) {
      expect(await failureOf(logIn(ada, 1, { redirect_uri: uri }))).to.equal("REQUEST_REJECTED");
    }
  });

  it("redeems an authorization code once, only for its own game and PKCE verifier, and revokes the token on a replay [IDENTITY-4]", async () => {
    const ada = randomWallet();
    const { config, back, redeem } = await logIn(ada, 1);
    expect(await failureOf(redeem(back, await configOf(2)))).to.equal("invalid_grant");
    expect(await failureOf(redeem(back, config, client.randomPKCECodeVerifier()))).to.equal("invalid_grant");
    const { access_token: token } = await redeem(back);
    expect(await failureOf(redeem(back))).to.equal("invalid_grant");
    expect(await failureOf(client.fetchUserInfo(config, token, ada.address))).to.equal(401);
    const raced = await logIn(ada, 1);
    const results = await Promise.all([1, 2, 3].map(() => failureOf(raced.redeem(raced.back))));
    expect(results.filter((result) => result === "none")).to.have.length.below(2);
  });

  it("issues an ID token that another game's client rejects [IDENTITY-4]", async () => {
    const { config, back, redeem } = await logIn(randomWallet(), 1);
    const tokens = await redeem(back);
    const given = async (to: Configuration): Promise<unknown> => {
      to[client.customFetch] = async (url) => (url.endsWith("/token") ? Response.json(tokens) : fetch(url));
      return failureOf(redeem(back, to));
    };
    expect([await given(config), await given(await configOf(2))]).to.deep.equal([
      "none",
      "OAUTH_JWT_CLAIM_COMPARISON_FAILED",
    ]);
  });

  it("shows an account only its own logins, and lets only that account revoke one", async () => {
    const ada = randomWallet();
    const thief = await proofOf(randomWallet());
    const { config, back, redeem } = await logIn(ada, 1);
    const { access_token: token } = await redeem(back);
    const proof = await proofOf(ada);
    const end = (await accountOf(proof)).logins[0]?.id;
    expect(await accountOf(thief, { end })).to.deep.equal({ logins: [], bindings: [], log: [] });
    expect(await failureOf(client.fetchUserInfo(config, token, ada.address))).to.equal("none");
    const { logins, log: entries } = await accountOf(proof, { end });
    expect(await failureOf(client.fetchUserInfo(config, token, ada.address))).to.equal(401);
    expect([logins, entries.map(({ at: _, ...entry }) => entry)]).to.deep.equal([
      [],
      [
        { event: "ended", game: 1 },
        { event: "login", game: 1, origin: "https://game1.example" },
      ],
    ]);
  });

  for (const provider of PROVIDERS) {
    it(`logs in through a linked ${provider} account, unless the game requires a signature from the player's key`, async () => {
      const ada = randomWallet();
      const proof = await proofOf(ada);
      const { query, redeem } = await requestOf(1);
      const strict = await requestOf(1, { acr_values: "key" });
      const attempt = async (asked = query) => send(asked, { bound: await visit(provider, "ada") });
      expect(await failureOf(attempt())).to.equal("NOT_BOUND");
      expect((await accountOf(proof, { bind: await visit(provider, "ada") })).bindings).to.deep.equal([provider]);
      expect((await redeem(await attempt())).claims()).to.include({ sub: ada.address, acr: "bound" });
      expect(await failureOf(attempt(strict.query))).to.equal("KEY_NEEDED");
      const { log: entries } = await accountOf(proof, { unbind: provider });
      expect(entries.map((entry) => `${entry.event} ${entry.provider}`)).to.deep.equal(
        ["unbound", "login", "bound"].map((event) => `${event} ${provider}`),
      );
      expect(await failureOf(attempt())).to.equal("NOT_BOUND");
    });
  }

  it("stores no code or token, and keeps the tokens and linked accounts of 3.0.0 while it replaces the RSA key", async () => {
    const ada = randomWallet();
    await accountOf(await proofOf(ada), { bind: await visit("google", "earlier") });
    const { back, redeem } = await logIn(ada, 1);
    const { access_token: token } = await redeem(back);
    const engine = openSqlite<IdentityTables>(sqlite);
    stops.push(() => engine.close());
    const { db } = engine;
    const stored = async (): Promise<string> => {
      const rows = await db.selectFrom("identity_records").select(["id", "payload"]).execute();
      return JSON.stringify(rows);
    };
    const code = new URL(back.redirect).searchParams.get("code");
    expect(await stored())
      .not.to.contain(token)
      .and.not.to.contain(code);

    const plain = JSON.stringify(await openSecrets(engine, new SecretBox(secretsKeyFile)));
    await db.updateTable("identity_secrets").set({ secrets: plain }).execute();
    await db
      .updateTable("identity_records")
      .set({ id: token, payload: sql`json_set(payload, '$.jti', ${token})` })
      .where((where) => where.and({ kind: "AccessToken", owner: ada.address }))
      .execute();
    const [upgraded] = await startSite({ sqlite }, siteSettings);

    expect(await stored()).not.to.contain(token);
    const info = await fetch(`${upgraded}/identity/userinfo`, { headers: { authorization: `Bearer ${token}` } });
    expect(await info.json()).to.deep.equal({ sub: ada.address });
    const next = await requestOf(1);
    const again = await send(next.query, { bound: await visit("google", "earlier") }, upgraded);
    expect((await next.redeem(again)).claims()).to.include({ sub: ada.address, acr: "bound" });
    const [before, after] = await Promise.all([origin, upgraded].map((at) => fetch(`${at}/identity/jwks`)));
    expect(await after?.text()).not.to.equal(await before?.text());
  });

  it("links an Apple ID only if the wallet and Apple logins come from one browser, and never relinks it to another wallet [IDENTITY-5]", async () => {
    const ada = await proofOf(randomWallet());
    const thief = await proofOf(randomWallet());
    const own = await visit("apple", "eve");
    const foreign = await visit("apple", "thief");
    expect(await failureOf(accountOf(ada, { bind: { ...foreign, flow: own.flow } }))).to.equal("PROVIDER_REJECTED");
    expect(await failureOf(accountOf({ ...thief, address: ada.address }, { bind: foreign }))).to.equal("BAD_PROOF");
    await accountOf(ada, { bind: own });
    expect(await failureOf(accountOf(thief, { bind: await visit("apple", "eve") }))).to.equal("ALREADY_BOUND");
  });

  it("rate limits logins per IP address without affecting other IP addresses", async () => {
    const from = async (ip: string): Promise<number> => {
      const headers = { "content-type": "application/json", "x-forwarded-for": ip };
      return (await fetch(`${service}/identity/provider`, { method: "POST", headers, body: '{"provider":"google"}' }))
        .status;
    };
    const statuses = await Promise.all(Array.from({ length: 150 }, () => from("192.0.2.1")));
    expect([statuses.includes(429), await from("192.0.2.2")]).to.deep.equal([true, 200]);
  });

  it("does not accept a token or show a login under another host name than the one that it was created under", async () => {
    const [at] = await startSite({ sqlite: join(temporaryFolder("identity-"), "identity.sqlite") }, {});
    const ada = randomWallet();
    const other = at.replace("127.0.0.1", "localhost");
    const { back, redeem } = await logIn(ada, 1, {}, other);
    const tokens = await redeem(back);
    expect(tokens.claims()?.iss).to.equal(`${other}/identity`);
    expect(await failureOf(client.fetchUserInfo(await configOf(1, at), tokens.access_token, ada.address))).to.equal(
      401,
    );
    expect((await accountOf(await proofOf(ada, undefined, { at }), {}, at)).log).to.deep.equal([]);
  });

  it("applies the login rate limit to any request whose host name the service has not seen before", async () => {
    const [, at] = await startSite({ sqlite: join(temporaryFolder("identity-"), "identity.sqlite") }, {});
    const statusOf = async (name: string, host: string): Promise<number> => {
      const headers = { "content-type": "application/json", "x-forwarded-host": host };
      return (await fetch(`${at}/identity/${name}`, { method: "POST", headers, body: '{"provider":"google"}' })).status;
    };
    await Promise.all(Array.from({ length: 150 }, () => statusOf("provider", "play.example")));
    const statuses = await Promise.all([1, 2, 3].map((port) => statusOf("challenge", `play.example:${port}`)));
    expect([statuses.includes(429), await statusOf("challenge", "play.example")]).to.deep.equal([true, 200]);
  });

  it("cannot place HTML, a redirect or a cookie on the web app's origin through the proxy [IDENTITY-7]", async () => {
    const hostile = fastify({ forceCloseConnections: true });
    hostile.get("/identity/jwks", async (_request, reply) =>
      reply.headers({ "set-cookie": "a=b" }).type("text/html").send('"<script>"'),
    );
    hostile.get("/identity/userinfo", async (_request, reply) => reply.redirect("/identity/jwks"));
    hostile.get("/identity/token", async (_request, reply) => reply.type("text/javascript").send("alert(1)"));
    const at = await startProxy(await hostile.listen(LOCAL), 0, [() => hostile.close()]);
    const responses = await Promise.all(
      ["jwks", "userinfo", "token"].map((path) => fetch(`${at}/identity/${path}`, { redirect: "manual" })),
    );
    expect(responses.map(({ status }) => status)).to.deep.equal([200, 503, 503]);
    for (const { headers } of responses) {
      expect([headers.get("content-type"), headers.get("set-cookie")]).to.deep.equal([
        "application/json; charset=utf-8",
        null,
      ]);
    }
  });

  /** Checks that a flood of log entries costs its writer alone, and that nothing outlives its time. */
  async function expectBounded(store: StoreLocation): Promise<void> {
    const engine =
      "sqlite" in store
        ? openSqlite<IdentityTables>(store.sqlite)
        : openPostgres<IdentityTables>(store.postgres, () => undefined);
    await migrate(engine, IDENTITY_SCHEMA);
    const records = new Records(engine.db, "https://flooded.example", { now: () => 0 });
    const writers = [...Array<string>(3).fill("ada"), ...Array<string>(20).fill("thief")];
    for (const [at, writer] of writers.entries()) {
      await records.put("Log", `${at}`, {}, { seconds: 1 + at, owner: writer, writer });
    }
    const counts = () =>
      Promise.all(["ada", "thief"].map(async (owner) => (await records.find("Log", "owner", owner)).length));
    await sweep(engine.db, 0, 15);
    expect(await counts()).to.deep.equal([3, 10]);
    await sweep(engine.db, 60_000, 15);
    expect(await counts()).to.deep.equal([0, 0]);
    await engine.close();
  }

  it("trims a full activity log by deleting entries of the account that wrote the most", () =>
    expectBounded({ sqlite: join(temporaryFolder("identity-"), "identity.sqlite") }));

  it("shares its signing keys and login state with another instance on the same PostgreSQL database", async () => {
    const postgres = await startPostgres();
    stops.push(() => postgres.stop());
    const store = { postgres: await postgres.createDatabase("identity") };
    const port = await freePort();
    const ada = randomWallet();
    const at = `http://127.0.0.1:${port}`;
    const [, [second]] = await Promise.all([startSite(store, { origin: at }, port), startSite(store, { origin: at })]);
    const { query, redeem } = await requestOf(1, {}, at);
    const proof = await proofOf(ada, query, { at });
    expect((await redeem(await send(query, { proof }, second))).claims()?.sub).to.equal(ada.address);
    expect(await failureOf(send(query, { proof }, at))).to.equal("BAD_PROOF");
    const [one, other] = await Promise.all(
      [at, second].map(async (site) => (await fetch(`${site}/identity/jwks`)).json()),
    );
    expect(one).to.deep.equal(other);
    await expectBounded(store);
  });
});
