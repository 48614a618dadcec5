import { expect } from "chai";
import type { FastifyInstance } from "fastify";
import { join } from "node:path";
import { channelId } from "../../../protocol/game/channel";
import { buildApi } from "../../../relayer/app/api";
import { submissionRoutes } from "../../../relayer/watchtower/submissionRoutes";
import { createLog } from "../../../runtime/log/log";
import { Metrics } from "../../../runtime/metrics/metrics";
import { Readiness } from "../../../runtime/metrics/readiness";
import { Store } from "../../../relayer/store/store";
import type { WatchtowerEvent } from "../../../relayer/watchtower/watchtowerEvents";
import { RateLimit } from "../../../runtime/http/rateLimit";
import { Submissions } from "../../../relayer/watchtower/submissions";
import { FakeChannels, VENUE, kinds, sampleChannel, sampleState, signaturesOf, submission } from "./support";
import { temporaryFolder } from "../../support/temporaryFolder";

type Body = Record<string, unknown>;

describe("Watchtower API: submitting channel states", () => {
  let store: Store;
  let chain: FakeChannels;
  let api: FastifyInstance;
  let events: WatchtowerEvent[];
  let now: number;
  let guarded: boolean;
  const channel = sampleChannel(1n);
  const channelOf = (body: Body): Record<string, unknown> => body.channel as Record<string, unknown>;
  const stateOf = (body: Body): Record<string, unknown> => body.state as Record<string, unknown>;

  const post = async (body: unknown): Promise<{ readonly status: number; readonly body: Body }> => {
    const response = await api.inject({ method: "POST", url: "/channels", payload: body as object });
    return { status: response.statusCode, body: response.json<Body>() };
  };

  beforeEach(async () => {
    store = await Store.open({ sqlite: join(temporaryFolder("watchtower-"), "store.sqlite") });
    chain = new FakeChannels();
    chain.set(channel, { phase: "open" });
    events = [];
    now = 1_000_000;
    guarded = true;
    const watched = { ...VENUE, reader: chain.asReader() };
    const clock = { now: () => now, monotonic: () => now };
    const submissions = new Submissions(new Map([[VENUE.chainId, watched]]), {
      store,
      clock,
      emit: (event) => events.push(event),
      maxChannels: 2,
      isGuarded: async () => guarded,
    });
    api = buildApi({
      metrics: new Metrics(),
      readiness: () => new Readiness([], clock, { store: () => store.check() }).report(),
      log: createLog({ operator: "test", level: "silent" }, process.stdout),
      routes: [(server) => submissionRoutes(server, submissions)],
    });
  });

  afterEach(async () => {
    await api.close();
    await store.close();
  });

  it("responds with 503 NO_WATCHTOWER while no watchtower process is running", async () => {
    guarded = false;
    const { status, body } = await post(submission(channel, 1n));
    expect([status, body.error]).to.deep.equal([503, "NO_WATCHTOWER"]);
    expect(await store.channels.count(VENUE)).to.equal(0);
    guarded = true;
    expect((await post(submission(channel, 1n))).status).to.equal(200);
  });

  const rejected: readonly (readonly [title: string, change: (body: Body) => void, status: number, code: string])[] = [
    ["a body without a state", (body) => delete body.state, 400, "BAD_REQUEST"],
    [
      "a body with an unknown field",
      (body) => {
        body.hurry = true;
      },
      400,
      "BAD_REQUEST",
    ],
    [
      "a version that is not a decimal number",
      (body) => {
        stateOf(body).version = "0x1";
      },
      400,
      "BAD_REQUEST",
    ],
    [
      "a version that exceeds 64 bits",
      (body) => {
        stateOf(body).version = (1n << 64n).toString();
      },
      400,
      "BAD_REQUEST",
    ],
    [
      "a 65-byte (non-compact) signature",
      (body) => {
        body.signatures = [`0x${"11".repeat(65)}`];
      },
      400,
      "BAD_REQUEST",
    ],
    [
      "a state for an unsupported chain",
      (body) => {
        body.chainId = "56";
      },
      404,
      "UNKNOWN_CHAIN",
    ],
    [
      "a state with version 0",
      (body) => {
        stateOf(body).version = "0";
      },
      422,
      "NOTHING_TO_KEEP",
    ],
    [
      "a channel with an invalid challenge period",
      (body) => {
        channelOf(body).challengeSeconds = "1";
      },
      422,
      "STATE_REJECTED",
    ],
    [
      "balances that do not add up to the deposits",
      (body) => {
        stateOf(body).balances = ["1", "2"];
      },
      422,
      "STATE_REJECTED",
    ],
    ["too few signatures", (body) => (body.signatures as string[]).pop(), 422, "STATE_REJECTED"],
    ["signatures in the wrong order", (body) => (body.signatures as string[]).reverse(), 422, "STATE_REJECTED"],
    [
      "signatures for a different state version",
      (body) => {
        stateOf(body).version = "8";
      },
      422,
      "STATE_REJECTED",
    ],
    [
      "signatures for a different channel",
      (body) => {
        channelOf(body).nonce = "2";
      },
      422,
      "STATE_REJECTED",
    ],
  ];
  for (const [title, change, status, code] of rejected) {
    it(`rejects ${title} with ${code}, and stores nothing`, async () => {
      const body = submission(channel, 7n);
      change(body);
      const reply = await post(body);
      expect([reply.status, reply.body.error]).to.deep.equal([status, code]);
      expect(await store.channels.count(VENUE)).to.equal(0);
      expect(chain.calls).to.equal(0);
      expect(kinds(events)).to.deep.equal(["state_rejected"]);
    });
  }

  it("responds with 413 to an oversized body", async () => {
    const body = submission(channel, 7n);
    stateOf(body).gameState = `0x${"00".repeat(10_000)}`;
    expect((await post(body)).status).to.equal(413);
  });

  for (const [title, view] of [
    ["is unknown on chain", { phase: "none" }],
    ["is not funded", { phase: "funding" }],
    ["is closed", { phase: "closed" }],
    ["has moved to on-chain play", { phase: "playing" }],
    ["is disputed with a newer state", { phase: "disputed", version: 7n }],
  ] as const) {
    it(`responds with 409 CHANNEL_NOT_OPEN for a channel that ${title}`, async () => {
      chain.set(channel, view);
      const reply = await post(submission(channel, 7n));
      expect([reply.status, reply.body.error]).to.deep.equal([409, "CHANNEL_NOT_OPEN"]);
      expect(await store.channels.count(VENUE)).to.equal(0);
    });
  }

  it("stores a fully signed state of a funded channel, and serves its version on request", async () => {
    const kept = { channelId: channelId(channel, VENUE), version: "7" };
    expect(await post(submission(channel, 7n))).to.deep.equal({ status: 200, body: kept });
    expect(kinds(events)).to.deep.equal(["state_stored"]);
    const asked = await api.inject({ method: "GET", url: `/channels/${VENUE.chainId}/${kept.channelId}` });
    expect(asked.json()).to.deep.equal(kept);
    const unknown = await api.inject({ method: "GET", url: `/channels/${VENUE.chainId}/0x${"00".repeat(32)}` });
    expect([unknown.statusCode, unknown.json<Body>().error]).to.deep.equal([404, "STATE_NOT_FOUND"]);
  });

  it("accepts a state for a channel that is being disputed with an older state", async () => {
    chain.challenge(channel, 6n);
    expect((await post(submission(channel, 7n))).status).to.equal(200);
  });

  it("rejects an older state with STATE_NOT_NEWER, and accepts a repeated or newer one", async () => {
    await post(submission(channel, 7n));
    const older = await post(submission(channel, 6n));
    expect([older.status, older.body.error]).to.deep.equal([409, "STATE_NOT_NEWER"]);
    expect((await post(submission(channel, 7n))).status).to.equal(200);
    expect((await post(submission(channel, 8n))).status).to.equal(200);
    expect((await store.channels.find(VENUE, channelId(channel, VENUE)))?.version).to.equal(8n);
    expect(kinds(events)).to.deep.equal(["state_stored", "state_rejected", "state_stored"]);
  });

  it("rejects forged signatures with STATE_REJECTED even if that version is already stored", async () => {
    await post(submission(channel, 7n));
    const forged = submission(channel, 7n);
    const [one] = signaturesOf(sampleState(channel, 9n));
    forged.signatures = [one, one];
    expect((await post(forged)).body.error).to.equal("STATE_REJECTED");
  });

  it("responds with RESPONSE_LIMIT_REACHED for a channel whose disputes it has already responded to three times", async () => {
    await post(submission(channel, 7n));
    for (let reply = 0; reply < 3; reply++) await store.channels.countResponse(VENUE, channelId(channel, VENUE));
    const reply = await post(submission(channel, 8n));
    expect([reply.status, reply.body.error]).to.deep.equal([409, "RESPONSE_LIMIT_REACHED"]);
  });

  it("accepts a state for a channel that it had recorded as ended only if the chain shows a challenge period that is still open", async () => {
    await post(submission(channel, 7n));
    const kept = { channelId: channelId(channel, VENUE), version: 7n };
    await store.channels.recordPoll(VENUE, kept, { checkAt: 0, endedAt: now });
    chain.set(channel, { phase: "closed" });
    expect((await post(submission(channel, 8n))).body.error).to.equal("CHANNEL_NOT_OPEN");
    chain.set(channel, { phase: "disputed", version: 1n, deadline: BigInt(now / 1_000) - 1n });
    expect((await post(submission(channel, 8n))).body.error).to.equal("CHANNEL_NOT_OPEN");
    chain.set(channel, { phase: "disputed", version: 1n, deadline: BigInt(now / 1_000) });
    expect((await post(submission(channel, 8n))).status).to.equal(200);
  });

  it("rejects new channels with WATCHTOWER_FULL at its capacity, but still accepts updates to stored ones", async () => {
    for (const nonce of [1n, 2n]) {
      chain.set(sampleChannel(nonce), { phase: "open" });
      await post(submission(sampleChannel(nonce), 1n));
    }
    const third = await post(submission(sampleChannel(3n), 1n));
    expect([third.status, third.body.error]).to.deep.equal([503, "WATCHTOWER_FULL"]);
    expect((await post(submission(channel, 2n))).status).to.equal(200);
  });

  it("responds with 429 after a burst of 40 requests from one IP address, and accepts requests again a second later", async () => {
    const statuses: number[] = [];
    for (let index = 0; index < 45; index++) statuses.push((await post({})).status);
    expect(statuses.filter((status) => status === 400)).to.have.length(40);
    expect(statuses.slice(40)).to.deep.equal(Array.from({ length: 5 }, () => 429));
    now += 1_000;
    expect((await post(submission(channel, 7n))).status).to.equal(200);
  });

  it("applies one rate limit to all addresses of an IPv6 /64", async () => {
    const from = async (remoteAddress: string): Promise<number> =>
      (await api.inject({ method: "POST", url: "/channels", payload: {}, remoteAddress })).statusCode;
    for (let host = 1; host <= 40; host++) expect(await from(`2001:db8:0:1::${host}`)).to.equal(400);
    expect([await from("2001:db8:0:1::41"), await from("2001:db8:0:100::1")]).to.deep.equal([429, 400]);
  });

  it("rate-limits each IP address separately, and tracks only a bounded number of addresses", () => {
    const limit = new RateLimit(1, 1, { monotonic: () => 0 });
    expect([limit.allows("a"), limit.allows("a"), limit.allows("b")]).to.deep.equal([true, false, true]);
    for (let index = 0; index < 10_000; index++) limit.allows(`other ${index}`);
    expect(limit.allows("a")).to.equal(true);
  });
});
