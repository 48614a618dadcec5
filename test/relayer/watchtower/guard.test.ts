import { expect } from "chai";
import { join } from "node:path";
import { channelId, type Channel } from "../../../protocol/game/channel";
import { Store } from "../../../relayer/store/store";
import type { WatchtowerEvent } from "../../../relayer/watchtower/watchtowerEvents";
import { ChannelGuard } from "../../../relayer/watchtower/guard";
import { encodeResponse } from "../../../relayer/watchtower/submissions";
import { FakeChannels, VENUE, kinds, sampleChannel, sampleState, signaturesOf } from "./support";
import { temporaryFolder } from "../../support/temporaryFolder";

const { signal } = new AbortController();
const HOUR_MS = 3_600_000;

describe("watchtower guard", () => {
  let store: Store;
  let chain: FakeChannels;
  let events: WatchtowerEvent[];
  let now: number;
  /** Milliseconds that the wall clock was set back. */
  let setBack: number;
  const clock = { now: () => now - setBack, monotonic: () => now };
  let guard: ChannelGuard;
  const channel = sampleChannel(1n);

  const start = (): ChannelGuard =>
    new ChannelGuard(
      { ...VENUE, reader: chain.asReader() },
      { txManager: chain.txManager(), store, clock, emit: (event) => events.push(event) },
    );

  const keep = async (of: Channel, version: bigint): Promise<void> => {
    const state = sampleState(of, version);
    const response = encodeResponse(of, state, signaturesOf(state));
    const { challengeSeconds } = of;
    await store.channels.keep(VENUE, { channelId: channelId(of, VENUE), version, challengeSeconds, response }, now);
  };

  const step = async (): Promise<void> => {
    chain.number += 1n;
    await guard.step(signal);
    await guard.settled();
  };

  beforeEach(async () => {
    store = await Store.open({ sqlite: join(temporaryFolder("watchtower-"), "store.sqlite") });
    chain = new FakeChannels();
    chain.set(channel, { phase: "open" });
    events = [];
    now = 100 * HOUR_MS;
    setBack = 0;
    guard = start();
  });

  afterEach(() => store.close());

  it("does nothing while nobody challenges, and asks seldom", async () => {
    await keep(channel, 7n);
    await step();
    const { calls } = chain;
    for (let index = 0; index < 10; index++) await step();
    expect([chain.calls, chain.sent.length]).to.deep.equal([calls, 0]);
    now += HOUR_MS / 4;
    await step();
    expect(chain.calls).to.equal(calls + 1);
    expect(kinds(events)).to.deep.equal([]);
  });

  it("answers where no endpoint serves logs, and says once that they are missing", async () => {
    await keep(channel, 7n);
    await step();
    chain.rejectsLogs = true;
    chain.challenge(channel, 3n);
    for (let poll = 0; poll < 4; poll++) {
      now += HOUR_MS / 4;
      await step();
    }
    expect(chain.get(channel)?.version).to.equal(7n);
    expect(kinds(events).filter((kind) => kind === "failed")).to.have.length(1);
  });

  it("polls every channel where it is so far behind that one page of logs does not reach the head", async () => {
    await keep(channel, 7n);
    await step();
    chain.challenge(channel, 3n);
    chain.number += 5_000n;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("goes on where its store is away in the midst of an answer, and answers with the next poll", async () => {
    await keep(channel, 7n);
    chain.challenge(channel, 3n);
    const { channels, transactions } = store;
    const away = async (): Promise<never> => Promise.reject(new Error("the store is away"));
    const cutOff = Object.assign(Object.create(channels) as typeof channels, { recordPoll: away, countResponse: away });
    const before = guard;
    guard = new ChannelGuard(
      { ...VENUE, reader: chain.asReader() },
      {
        txManager: chain.txManager(),
        store: { channels: cutOff, transactions },
        clock,
        emit: (event) => events.push(event),
      },
    );
    expect(await step().catch((error: Error) => error.message)).to.equal("the store is away");
    await guard.settled();
    expect(kinds(events)).to.include("failed");
    guard = before;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("answers a stale challenge that the logs tell of, once", async () => {
    await keep(channel, 7n);
    await step();
    chain.challenge(channel, 3n);
    await step();
    await step();
    expect(chain.sent.map(({ key }) => key)).to.deep.equal([
      `answer:${VENUE.channels}:${channelId(channel, VENUE)}:7:0`,
    ]);
    expect(chain.get(channel)?.version).to.equal(7n);
    expect(kinds(events)).to.deep.equal(["stale_challenge", "responded"]);
  });

  it("answers one that an endpoint keeps to itself, well within the time", async () => {
    await keep(channel, 7n);
    await step();
    chain.withholdsLogs = true;
    chain.challenge(channel, 3n);
    await step();
    expect(chain.sent).to.have.length(0);
    now += HOUR_MS / 4;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("answers one that an endpoint keeps to itself also where the wall clock is set back by hours", async () => {
    await keep(channel, 7n);
    await step();
    chain.withholdsLogs = true;
    chain.challenge(channel, 3n);
    setBack = 10 * HOUR_MS;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("believes no single endpoint that shows no challenge, one that there is none of, or the channel's end", async () => {
    await keep(channel, 7n);
    for (const shown of [
      { phase: "disputed", version: 1n, deadline: chain.timestamp + 1_000n },
      { phase: "closed", version: 0n, deadline: 0n },
      { phase: "open", version: 0n, deadline: 0n },
    ] as const) {
      chain.shown = shown;
      now += 2 * HOUR_MS;
      await step();
      expect([chain.sent.length, await store.channels.count(VENUE)], shown.phase).to.deep.equal([0, 1]);
    }
    chain.challenge(channel, 3n);
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("answers one that came while it was not running", async () => {
    await keep(channel, 7n);
    await step();
    chain.challenge(channel, 3n);
    guard = start();
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("answers one that another process of the operator died over", async () => {
    await keep(channel, 7n);
    await step();
    chain.withholdsLogs = true;
    chain.challenge(channel, 3n);
    await step();
    expect(chain.sent).to.have.length(0);
    await guard.step(new AbortController().signal);
    await guard.settled();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("answers with a state that came after the challenge", async () => {
    await keep(channel, 3n);
    await step();
    chain.challenge(channel, 3n);
    await step();
    expect(chain.sent).to.have.length(0);
    await keep(channel, 7n);
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("answers again where a newer state came while it answered", async () => {
    await keep(channel, 7n);
    chain.challenge(channel, 3n);
    await step();
    await keep(channel, 8n);
    await step();
    expect(chain.get(channel)?.version).to.equal(8n);
    expect(chain.sent).to.have.length(2);
  });

  it("answers three times for one channel at most: nobody spends its money on states of his own", async () => {
    await keep(channel, 2n);
    chain.challenge(channel, 1n);
    for (let version = 3n; version < 10n; version++) {
      await step();
      await keep(channel, version);
    }
    expect(chain.sent).to.have.length(3);
    expect(chain.get(channel)?.version).to.equal(4n);
    expect(kinds(events)).to.include("response_rejected");
  });

  it("leaves a challenge with the kept state or a newer one alone", async () => {
    for (const version of [7n, 8n]) {
      await keep(channel, 7n);
      chain.challenge(channel, version);
      await step();
    }
    expect(chain.sent).to.have.length(0);
    expect(kinds(events)).to.deep.equal([]);
  });

  it("tells of an answer that the contract refuses, and tries it again later", async () => {
    const broken = sampleChannel(2n);
    for (const each of [broken, channel]) {
      await keep(each, 7n);
      chain.challenge(each, 1n);
    }
    chain.revert = "0xdeadbeef";
    await step();
    expect(kinds(events).filter((kind) => kind === "response_rejected")).to.have.length(2);
    chain.revert = undefined;
    await step();
    expect(chain.sent).to.have.length(0);
    now += 5_000;
    await step();
    expect([chain.get(channel)?.version, chain.get(broken)?.version]).to.deep.equal([7n, 7n]);
  });

  it("says when it is too late, once, and sends nothing", async () => {
    await keep(channel, 7n);
    chain.challenge(channel, 3n);
    chain.timestamp += channel.challengeSeconds + 1n;
    for (let index = 0; index < 3; index++) {
      await step();
      now += HOUR_MS / 4;
    }
    expect(chain.sent).to.have.length(0);
    expect(kinds(events)).to.deep.equal(["response_missed"]);
  });

  it("answers in the last second of the window", async () => {
    await keep(channel, 7n);
    chain.challenge(channel, 3n);
    chain.timestamp += channel.challengeSeconds;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("forgets what is over, after a while in which it stays so", async () => {
    await keep(channel, 7n);
    chain.set(channel, { phase: "closed" });
    await step();
    // A reorg dropped the block that closed it.
    chain.set(channel, { phase: "open" });
    now += 2 * HOUR_MS;
    await step();
    chain.set(channel, { phase: "closed" });
    now += HOUR_MS;
    await step();
    expect(await store.channels.count(VENUE)).to.equal(1);
    now += HOUR_MS;
    await step();
    expect(await store.channels.count(VENUE)).to.equal(0);
    expect(kinds(events)).to.deep.equal(["forgotten"]);
  });

  it("tells of a failure of one answer and tries it again", async () => {
    await keep(channel, 7n);
    chain.challenge(channel, 3n);
    const failing = { ...chain.txManager(), submit: () => Promise.reject(new Error("no endpoint answers")) };
    const deps = { store, clock, emit: (event: WatchtowerEvent) => events.push(event) };
    guard = new ChannelGuard({ ...VENUE, reader: chain.asReader() }, { ...deps, txManager: failing });
    await step();
    expect(kinds(events)).to.deep.equal(["stale_challenge", "failed"]);
    guard = new ChannelGuard({ ...VENUE, reader: chain.asReader() }, { ...deps, txManager: chain.txManager() });
    now += 5_000;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });
});
