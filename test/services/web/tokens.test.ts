import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { FastifyInstance } from "fastify";
import {
  CHALLENGE_SECONDS,
  CLIENT_TOKEN_SECONDS,
  TOKEN_COOKIE,
  type TokenChallenge,
} from "../../../protocol/api/tokens";
import { clientOf } from "../../../runtime/http/client";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { tokenRequired } from "../../../runtime/http/httpError";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { ask } from "../../../sdk/site/server";
import { solveChallenge } from "../../../sdk/site/solveChallenge";
import { webSettings } from "../../../services/web/webConfig";
import { buildWeb } from "../../../services/web/webServer";
import { temporaryFolder } from "../../support/temporaryFolder";

const LOOPBACK = { host: "127.0.0.1", port: 0 };
const log = createLog({ operator: "test", level: "silent" }, process.stdout);

describe("Web server: proof-of-work client tokens", () => {
  let web: FastifyInstance;
  let upstream: FastifyInstance;
  let tokens: Tokens;
  const time = { now: 0, monotonic: 0 };
  const clock = { ...systemClock, now: () => time.now, monotonic: () => time.monotonic };

  beforeEach(async () => {
    time.now = Date.UTC(2100, 0, 1);
    const folder = temporaryFolder("tokens-");
    const tokenSecretFile = join(folder, "secret");
    mkdirSync(join(folder, "assets"));
    writeFileSync(join(folder, "paths.json"), "[]");
    tokens = new Tokens(loadTokenSecret(tokenSecretFile), clock);
    upstream = createHttpApi([], log, tokenSecretFile).get("/sponsor/who", async (request) => {
      if (clientOf(request).token === undefined) throw tokenRequired();
      return { id: clientOf(request).id };
    });
    const url = await upstream.listen(LOOPBACK);
    const config = {
      ...webSettings.parse({ tokenDifficulty: 2, tokensPerIp: 3 }),
      ...LOOPBACK,
      appDirectory: folder,
      sequencer: url,
      sponsor: url,
      indexer: url,
      files: url,
      rpcUrl: url,
      otherChains: {},
      tokenSecretFile,
      network: () => ({ state: "starting", name: "trial", stake: "1", steps: [] }) as const,
    };
    web = await buildWeb(config, clock, log);
  });
  afterEach(() => Promise.all([web.close(), upstream.close()]));

  /** Requests and solves a challenge. Time passes first, so that the request rate is no obstacle. */
  async function solved(remoteAddress = "10.0.0.1") {
    time.monotonic += 1_000_000;
    const response = await web.inject({ url: "/tokens/challenge", remoteAddress });
    const challenge = response.json<TokenChallenge & { parameters: { data: { isHard: boolean } } }>();
    return { challenge, solution: await solveChallenge(challenge) };
  }
  async function redeem(payload: object, remoteAddress = "10.0.0.1", headers = {}) {
    time.monotonic += 1_000_000;
    const response = await web.inject({ method: "POST", url: "/tokens", payload, remoteAddress, headers });
    return { ...response.json<{ token: string; error?: string }>(), cookie: response.headers["set-cookie"] };
  }

  it("returns the same token for a replayed solution, and the token expires a week after its challenge was issued [WEB-8]", async () => {
    const purchase = await solved();
    const issuedAt = time.now;
    const { token } = await redeem(purchase);
    time.now += 1_000 * CHALLENGE_SECONDS;
    expect((await redeem(purchase)).token).to.equal(token);
    time.now += 1_000;
    expect((await redeem(purchase)).error).to.equal("CHALLENGE_REJECTED");
    time.now = issuedAt + 1_000 * CLIENT_TOKEN_SECONDS - 1;
    expect(tokens.subjectOf(token)).to.equal(`client:${purchase.challenge.parameters.nonce}`);
    time.now++;
    expect(tokens.subjectOf(token)).to.equal(undefined);
  });

  it("rejects a wrong solution, an edited challenge, and a challenge issued to another IP address [WEB-8]", async () => {
    const { challenge, solution } = await solved();
    const edited = (change: object) => ({ ...challenge, parameters: { ...challenge.parameters, ...change } });
    const responses = [
      await redeem({ challenge, solution: { ...solution, derivedKey: challenge.parameters.keyPrefix } }),
      await redeem({ challenge: edited({ nonce: "00" }), solution }),
      await redeem({ challenge: edited({ data: { ...challenge.parameters.data, isHard: true } }), solution }),
      await redeem({ challenge, solution }, "10.0.0.2"),
    ];
    expect(responses.map(({ error }) => error)).to.deep.equal(Array(4).fill("CHALLENGE_REJECTED"));
    expect((await redeem({ challenge: [[[]]], solution })).error).to.equal("BAD_REQUEST");
  });

  it("requires harder proof of work once an IP range has used its daily tokens, and rejects easy solutions stockpiled earlier [WEB-8]", async () => {
    const collected = [] as object[];
    const errors = [] as unknown[];
    const from = (at: number) => `2001:db8:0:${at}::1`;
    for (let at = 0; at < 4; at++) collected.push(await solved(from(at)));
    for (const at of [0, 0, 1, 2, 3, 0]) errors.push((await redeem(collected[at] as object, from(at))).error);
    expect(errors).to.deep.equal([undefined, undefined, undefined, undefined, "CHALLENGE_REJECTED", undefined]);
    const hard = await solved(from(5));
    const elsewhere = await solved();
    expect((await redeem(hard, from(5))).error).to.equal(undefined);
    time.now += 86_400_000;
    const all = [hard, elsewhere, await solved(from(5))];
    expect(all.map(({ challenge }) => challenge.parameters.data.isHard)).to.deep.equal([true, false, false]);
  });

  it("responds with 429 if one IP address requests too many challenges", async () => {
    const statuses: number[] = [];
    for (const remoteAddress of ["10.0.0.1", "10.0.0.1", "10.0.0.1", "10.0.0.1", "10.0.0.2"]) {
      statuses.push((await web.inject({ url: "/tokens/challenge", remoteAddress })).statusCode);
    }
    expect(statuses).to.deep.equal([200, 200, 200, 429, 200]);
  });

  it("sets and accepts the token cookie only on same-origin requests [WEB-9]", async () => {
    const purchase = await solved();
    const host = "play.example";
    const own = [{ "sec-fetch-site": "same-origin" }, { host, origin: "https://play.example" }];
    const foreign = [
      ...["same-site", "cross-site"].map((site) => ({ "sec-fetch-site": site })),
      ...["https://game.play.example", "https://play.example:8443", "null"].map((origin) => ({ host, origin })),
    ];
    for (const headers of [...own, ...foreign]) {
      const isOwn = own.some((each) => each === headers);
      const { token, cookie } = await redeem(purchase, undefined, headers);
      const expected = `${TOKEN_COOKIE}=${token}; Max-Age=604800; Path=/; Secure; HttpOnly; SameSite=Strict`;
      expect(cookie).to.equal(isOwn ? expected : undefined);
      for (const url of ["/tokens", "/sponsor/who"]) {
        const { statusCode } = await web.inject({ url, headers: { ...headers, cookie: `${TOKEN_COOKIE}=${token}` } });
        expect(statusCode, `${url} ${JSON.stringify(headers)}`).to.equal(isOwn ? 200 : 401);
      }
    }
  });

  it("lets the SDK obtain one token automatically for concurrent requests to a service that requires it", async () => {
    const server = { origin: await web.listen(LOOPBACK), fetcher: fetch };
    const ids = await Promise.all([1, 2, 3].map(async () => (await ask<{ id: string }>(server, "/sponsor/who")).id));
    expect(new Set(ids).size).to.equal(1);
    expect(ids[0]).to.match(/^client:[0-9a-f]{32}$/);
  });
});
