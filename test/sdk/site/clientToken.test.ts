import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { generateSecretKey } from "nostr-tools/pure";
import { RelayLink } from "../../../sdk/nostr/relayLink";
import { ensureToken, fetcherOf } from "../../../sdk/site/clientToken";
import { memoryKeyStore } from "../../../sdk/site/playerAccount";
import { ask, socketAt, type Server, type ServerError } from "../../../sdk/site/server";
import { apiOf } from "../../../sdk/site/siteL2";
import { solveChallenge } from "../../../sdk/site/solveChallenge";
import type { Fetch } from "../../../sdk/transport/fetch";

const ORIGIN = "https://play.example";
const codeOf = (asked: Promise<unknown>) => asked.catch(({ code }: ServerError) => code);

/** A site whose routes all need a token. Its tokens are called `t1`, `t2` and so on, and each opens one account. */
function site(tokenStatus = 200) {
  const seen = {
    sold: 0,
    valid: new Set<string>(),
    used: new Set<string>(),
    sent: [] as string[],
    sockets: [] as string[],
  };
  const failure = (error: string, status = 401) => Response.json({ error }, { status });
  const fetcher: Fetch = async (url, { method, headers, signal }) => {
    const path = url.replace(ORIGIN, "");
    const token = headers.authorization?.replace("Bearer ", "") ?? "";
    signal.throwIfAborted();
    if (path.startsWith("/tokens") && tokenStatus !== 200) return failure("NO", tokenStatus);
    if (path === "/tokens/challenge") {
      return Response.json({ parameters: { nonce: "", salt: "", cost: 1, keyPrefix: "" } });
    }
    if (path === "/tokens" && method === "POST") {
      seen.valid.add(`t${++seen.sold}`);
      return Response.json({ token: `t${seen.sold}` });
    }
    seen.sent.push(token);
    if (!seen.valid.has(token)) return failure("TOKEN_REQUIRED");
    if (path === "/account" && seen.used.has(token)) return failure("TOKEN_USED");
    if (path === "/account") seen.used.add(token);
    return Response.json(token);
  };
  const connect = (url: string) => {
    seen.sockets.push(url);
    return { readyState: 0, send() {}, close() {}, addEventListener() {} };
  };
  return { seen, server: { origin: ORIGIN, fetcher, connect } satisfies Server };
}

describe("SDK: proof-of-work client tokens", () => {
  it("obtains one token for concurrent requests, and one more after it expires", async () => {
    const { seen, server } = site();
    const askAll = () => Promise.all([1, 2, 3].map(() => ask({ ...server }, "/x")));
    expect(await askAll()).to.deep.equal(["t1", "t1", "t1"]);
    seen.valid.clear();
    expect(await askAll()).to.deep.equal(["t2", "t2", "t2"]);
  });

  it("obtains a separate token for each request to open an account", async () => {
    const { server } = site();
    const tokens = await Promise.all([1, 2, 3, 4].map(() => ask(server, "/account", {})));
    expect(tokens).to.have.members(["t1", "t2", "t3", "t4"]);
  });

  it("completes a request even if solving the token challenge outlasts the request's timeout", async () => {
    const { server } = site();
    const timeout = new AbortController();
    const solve: Server["solve"] = (challenge) => {
      timeout.abort();
      return solveChallenge(challenge);
    };
    const response = await fetcherOf({ ...server, solve })(`${ORIGIN}/x`, {
      method: "GET",
      headers: {},
      signal: timeout.signal,
    });
    expect(response.status).to.equal(200);
  });

  it("sends the token to the site's own APIs, but not to other origins, in anonymous mode or if a request has another token [WEB-9]", async () => {
    const { seen, server } = site();
    await ensureToken(server);
    seen.sent.length = 0;
    const send = (url: string, headers = {}) =>
      fetcherOf(server)(url, { method: "GET", headers, signal: new AbortController().signal });
    await codeOf(apiOf(server).info());
    await send(`${ORIGIN}.evil.example/x`);
    await codeOf(ask({ ...server, isAnonymous: true }, "/keeper"));
    await send(`${ORIGIN}/rollup`, { authorization: "Bearer seat" });
    expect([seen.sent, seen.sold]).to.deep.equal([["t1", "", "", "seat"], 1]);
    for (const path of ["/lobby", "/rollup/ws?token=seat"]) socketAt(server, path);
    socketAt({ ...server, origin: "https://mirror.example" }, "/nostr");
    expect(seen.sockets).to.deep.equal([
      "wss://play.example/lobby?token=t1",
      "wss://play.example/rollup/ws?token=seat",
      "wss://mirror.example/nostr",
    ]);
  });

  it("obtains a token before connecting to the Nostr relay, unless the site issues none or the link is closed first", async () => {
    const sites = [site(), site(), site(404)];
    const handlers = { onState() {}, wants: () => false, onEvent() {} };
    const links = sites.map(({ server }) => new RelayLink(ORIGIN, generateSecretKey(), { ...handlers, server }));
    links[1]?.close();
    await Promise.all(sites.map(({ server }) => ensureToken(server)));
    await setImmediate();
    for (const link of links) link.close();
    expect(sites.map(({ seen }) => seen.sockets)).to.deep.equal([
      ["wss://play.example/nostr?token=t1"],
      [],
      ["wss://play.example/nostr"],
    ]);
  });

  it("throws the site's TOKEN_REQUIRED error if no token can be obtained", async () => {
    for (const status of [400, 404, 429]) {
      expect(await codeOf(ask(site(status).server, "/x"))).to.equal("TOKEN_REQUIRED");
    }
  });

  it("reuses a token from the token store after a restart", async () => {
    const { server } = site();
    const tokenStore = memoryKeyStore();
    const restarted = (): Server => ({ origin: ORIGIN, fetcher: (url, init) => server.fetcher(url, init), tokenStore });
    expect([await ask(restarted(), "/x"), await ask(restarted(), "/x")]).to.deep.equal(["t1", "t1"]);
  });

  it("rejects a challenge whose cost per attempt would hang the solver", async () => {
    const solving = solveChallenge({ parameters: { nonce: "", salt: "", cost: 2 ** 31, keyPrefix: "" } });
    expect(await solving.catch(() => "refused")).to.equal("refused");
  });
});
