import { expect } from "chai";
import { join } from "node:path";
import { channelId, type Channel } from "../../../protocol/game/channel";
import { Store } from "../../../relayer/store/store";
import type { WatchtowerEvent } from "../../../relayer/watchtower/watchtowerEvents";
import { ChannelGuard } from "../../../relayer/watchtower/guard";
import { encodeResponse } from "../../../relayer/watchtower/submissions";
import { systemClock } from "../../../runtime/systemClock";
import { LeasedTxManager } from "../../../runtime/txManager/leasedTxManager";
import { whileSending } from "../../../runtime/txManager/whileSending";
import { FakeChannels, VENUE, kinds, sampleChannel, sampleState, signaturesOf } from "./support";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

const { signal } = new AbortController();
const HOUR_MS = 3_600_000;

describe("Watchtower: responding to state channel challenges", () => {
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

  it("sends no transaction, and reads a stored channel only once in 15 minutes, while there is no challenge", async () => {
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

  it("responds to a challenge of the last of 200 channels if it runs under a lease, and polls none while idle", async () => {
    const channels = Array.from({ length: 200 }, (_, index) => sampleChannel(BigInt(index + 1)));
    for (const each of channels) {
      chain.set(each, { phase: "open" });
      await keep(each, 7n);
    }
    const last = channels.reduce((one, other) => (channelId(one, VENUE) > channelId(other, VENUE) ? one : other));
    const sender = chain.txManager();
    const txManager = new LeasedTxManager({
      account: { chainId: VENUE.chainId, sender: sender.address },
      claimant: { holder: "only", roles: "watchtower" },
      leases: store.leases,
      isAlone: true,
      clock: systemClock,
      makeTxManager: () => ({ ...sender, obstacle: async () => undefined }),
      market: { prices: () => Promise.reject(new Error("nobody asks")) },
      observe: () => undefined,
      observeDuties: () => undefined,
    });
    const stopping = new AbortController();
    const running = txManager.run(stopping.signal);
    const callsOfStep = async (): Promise<number> => {
      const { calls } = chain;
      chain.number += 1n;
      await whileSending(txManager, "watchtower", (term) => guard.step(term), signal);
      await guard.settled();
      return chain.calls - calls;
    };
    try {
      await until("the process holds the lease", async () => (await txManager.recover(signal)) !== undefined);
      expect([await callsOfStep(), await callsOfStep(), await callsOfStep()]).to.deep.equal([128, 72, 0]);
      chain.challenge(last, 3n);
      await callsOfStep();
      expect(chain.get(last)?.version).to.equal(7n);
    } finally {
      stopping.abort();
      await running;
    }
  });

  it("responds to a challenge even if no RPC endpoint serves logs, and reports the log failure once", async () => {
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

  it("finds a challenge by reading each channel's state if its log scan is 5,000 blocks behind the chain", async () => {
    await keep(channel, 7n);
    await step();
    chain.challenge(channel, 3n);
    chain.number += 5_000n;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("responds at the next poll if its store was unavailable in the middle of a response", async () => {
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

  it("responds once to a challenge with an outdated state that it finds in the logs", async () => {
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

  it("finds and responds to a challenge within 15 minutes even if the RPC endpoint withholds its log", async () => {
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

  it("responds to a challenge whose log is withheld even if the system clock is set back by hours", async () => {
    await keep(channel, 7n);
    await step();
    chain.withholdsLogs = true;
    chain.challenge(channel, 3n);
    setBack = 10 * HOUR_MS;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("does not act on a single RPC endpoint that fakes a challenge, hides one, or reports the channel as closed", async () => {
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

  it("responds to a challenge that was made while it was not running", async () => {
    await keep(channel, 7n);
    await step();
    chain.challenge(channel, 3n);
    guard = start();
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("responds to a pending challenge immediately after it takes over from a crashed process", async () => {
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

  it("responds with a newer state that it received after the challenge was made", async () => {
    await keep(channel, 3n);
    await step();
    chain.challenge(channel, 3n);
    await step();
    expect(chain.sent).to.have.length(0);
    await keep(channel, 7n);
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("responds again if it receives a newer state after its first response", async () => {
    await keep(channel, 7n);
    chain.challenge(channel, 3n);
    await step();
    await keep(channel, 8n);
    await step();
    expect(chain.get(channel)?.version).to.equal(8n);
    expect(chain.sent).to.have.length(2);
  });

  it("responds at most three times per channel, so that players cannot drain its gas funds with their own states", async () => {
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

  it("ignores a challenge whose state is at least as new as the stored one", async () => {
    for (const version of [7n, 8n]) {
      await keep(channel, 7n);
      chain.challenge(channel, version);
      await step();
    }
    expect(chain.sent).to.have.length(0);
    expect(kinds(events)).to.deep.equal([]);
  });

  it("reports a response that the contract rejects, and retries it later", async () => {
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

  it("reports response_missed once and sends nothing if the challenge period has passed", async () => {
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

  it("responds in the last second of the challenge period", async () => {
    await keep(channel, 7n);
    chain.challenge(channel, 3n);
    chain.timestamp += channel.challengeSeconds;
    await step();
    expect(chain.get(channel)?.version).to.equal(7n);
  });

  it("deletes a closed channel only after it has stayed closed for a while, in case of a reorg", async () => {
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

  it("reports a failure to send a response, and retries it", async () => {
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
