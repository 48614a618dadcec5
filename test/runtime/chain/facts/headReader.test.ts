import { expect } from "chai";
import type { HeadReader, PollingOptions } from "../../../../runtime/chain/facts/headReader";
import type { ViewResponse } from "../../../../runtime/chain/facts/viewCache";
import type { Fact } from "../../../../runtime/ports";
import {
  CONSTANT_VIEW,
  EPOCH_VIEW,
  GATEWAY,
  LANE_VIEW,
  POLL_MS,
  ROLLUP,
  ROTATED,
  SENT,
  WatchedChain,
  logAt,
} from "./watchedChain";

const MINUTE_MS = 60_000;
const SWEEP_MS = 24_000;
const IN_TURN = { turn: () => 0 };
const thrown = (error: unknown): unknown => error;

describe("HeadReader: reading a chain only when a fact has changed or a sweep is due", () => {
  let chain: WatchedChain;
  let stop: AbortController;
  let loops: Promise<unknown>[];

  beforeEach(() => {
    chain = new WatchedChain();
    stop = new AbortController();
    loops = [];
  });
  afterEach(async () => {
    stop.abort();
    await Promise.all(loops);
  });

  function repeat(step: () => Promise<unknown>): void {
    const run = async (): Promise<void> => {
      while (!stop.signal.aborted) await step();
    };
    loops.push(run().catch(thrown));
  }

  /** Follows a fact as the watcher of a lane does. Returns the blocks that it processes, each with its delay in blocks. */
  function follow(heads: HeadReader, fact: Fact, interval = 1n): { block: bigint; late: bigint }[] {
    const steps: { block: bigint; late: bigint }[] = [];
    const contract = fact === "rollup" ? ROLLUP : GATEWAY;
    repeat(async () => {
      const final = await heads.newest(stop.signal);
      const block = final.number - (final.number % interval);
      if (block !== steps.at(-1)?.block) steps.push({ block, late: chain.final - block });
      heads.noteRoot(contract, { ...final, number: block }, chain.rootAt(contract, block));
      const waiting = heads.untilFinal({ facts: [fact], after: block, interval, timeoutMs: Infinity }, stop.signal);
      await Promise.all([waiting, chain.clock.sleep(POLL_MS, stop.signal)]);
    });
    return steps;
  }

  /** Asks for the final block on every poll, as the indexer and the sequencer do. */
  function poll(heads: HeadReader): void {
    repeat(async () => {
      await heads.newest(stop.signal).catch(thrown);
      await chain.clock.sleep(POLL_MS, stop.signal);
    });
  }

  /** Returns the milliseconds from the finality of a block until a loop has processed it. */
  async function delayOf(block: bigint, steps: readonly { block: bigint }[]): Promise<number> {
    while (chain.final < block) await chain.clock.advance(50);
    for (let waited = 0; waited < MINUTE_MS; waited += 50) {
      if ((steps.at(-1)?.block ?? 0n) >= block) return waited;
      await chain.clock.advance(50);
    }
    return Infinity;
  }

  const headerOf = (block: bigint): bigint => block + ((4n - (block % 4n)) % 4n);

  it("makes 11 hints and 2.5 sweeps per idle minute, and wakes no loop", async () => {
    const heads = chain.reader(IN_TURN);
    const steps = [follow(heads, "lane headers", 4n), follow(heads, "rollup")];
    await chain.clock.advance(10 * MINUTE_MS - 1);
    expect(chain.hints.length).to.be.within(109, 112);
    expect([chain.reads.length, chain.proofs.length]).to.deep.equal([25, 2 * 25 - 1]);
    expect(steps.map(({ length }) => length)).to.deep.equal([1, 1]);
  });

  for (const [kind, isVoted, hints] of [
    ["BSC validator votes", true, 13],
    ["a quorum of RPC providers", false, 39],
  ] as const) {
    it(`makes ${hints} hints and two reads in 40 polls without peers, if finality comes from ${kind}`, async () => {
      chain.isVoted = isVoted;
      poll(chain.reader({ facts: () => [{ name: "index", addresses: [GATEWAY], needsFinality: true }] }));
      await chain.clock.advance(40 * POLL_MS - 1);
      expect([chain.reads, chain.hints.length, chain.proofs]).to.deep.equal([[0, 20 * POLL_MS], hints, []]);
    });

    it(`returns a block with a log within a poll of its finality without peers, if finality comes from ${kind}`, async () => {
      Object.assign(chain, { isVoted, behind: isVoted ? 2 : 0 });
      const steps = follow(chain.reader(), "rollup");
      for (let pause = 1; pause <= 21; pause++) {
        await chain.clock.advance(pause * POLL_MS);
        expect(await delayOf(chain.emit(ROLLUP), steps), `after ${pause} polls`).to.be.below(POLL_MS);
      }
    });
  }

  it("reads the final block once for a message, when its lane header is final, and wakes only that lane", async () => {
    const heads = chain.reader();
    const lane = follow(heads, "lane headers", 4n);
    const rollup = follow(heads, "rollup");
    await chain.clock.advance(2 * POLL_MS);
    const header = headerOf(chain.emit());
    await chain.clock.advance(12 * POLL_MS);
    expect(lane.slice(1)).to.deep.equal([{ block: header, late: 0n }]);
    expect([chain.reads.length, rollup.length]).to.deep.equal([2, 1]);
  });

  it("spreads the hints of four peers evenly", async () => {
    for (const place of [0, 1, 2, 3]) poll(chain.reader({ turn: () => place / 4 }));
    await chain.clock.advance(MINUTE_MS);
    const later = chain.hints.slice(4);
    const gaps = later.slice(1).map((time, index) => time - (later[index] as number));
    expect(new Set(gaps)).to.deep.equal(new Set([3 * POLL_MS]));
  });

  for (const [kind, blockMs] of [
    ["faster", 100],
    ["slower", 3_000],
  ] as const) {
    it(`finds a message within a turn on a chain whose blocks are ${kind} than the polls`, async () => {
      chain.blockMs = blockMs;
      const steps = follow(chain.reader(IN_TURN), "lane headers", 4n);
      for (const pause of [1_000, 9_000, 20_000]) {
        await chain.clock.advance(pause);
        expect(await delayOf(headerOf(chain.emit()), steps)).to.be.at.most(18 * POLL_MS);
      }
    });
  }

  it("detects a log through the next RPC endpoint if one withholds it", async () => {
    chain.tamper = (logs, turn) => (turn % 2 === 0 ? [] : logs);
    const steps = follow(chain.reader(), "rollup");
    expect(await delayOf(chain.emit(ROLLUP), steps)).to.be.at.most(3 * POLL_MS);
  });

  const LIES: Readonly<Record<string, WatchedChain["tamper"]>> = {
    "reports no logs": () => [],
    "reports only logs of the far future": (_, turn) => [logAt(1_000_000n + BigInt(turn))],
    "rejects every query for logs": () => {
      throw new Error("limit exceeded");
    },
  };
  for (const [lie, tamper] of Object.entries(LIES)) {
    it(`finds every change within 30 seconds of its finality if every endpoint ${lie} [CHAIN-10]`, async () => {
      chain.tamper = tamper;
      const heads = chain.reader(IN_TURN);
      const lane = follow(heads, "lane headers", 4n);
      const rollup = follow(heads, "rollup");
      for (let pause = 0; pause <= SWEEP_MS; pause += 1_700) {
        await chain.clock.advance(pause);
        expect(await delayOf(chain.emit(), lane)).to.be.at.most(SWEEP_MS + 4 * POLL_MS);
        expect(await delayOf(chain.emit(ROLLUP), rollup)).to.be.at.most(SWEEP_MS);
      }
      expect(chain.reads.length).to.be.below(2 * chain.hints.length);
    });
  }

  it("reads the final block at least every maxPeriodMs [CHAIN-10]", async () => {
    poll(chain.reader({ ...IN_TURN, maxPeriodMs: 8 * POLL_MS }));
    await chain.clock.advance(17 * POLL_MS);
    expect(chain.reads).to.deep.equal([0, 8 * POLL_MS, 16 * POLL_MS]);
  });

  it("reads at once after a peer's hint", async () => {
    chain.tamper = () => [];
    const heads = chain.reader(IN_TURN);
    const steps = follow(heads, "lane headers", 4n);
    const header = headerOf(chain.emit());
    while (chain.final < header) await chain.clock.advance(POLL_MS);
    heads.hint("lane headers", header);
    await chain.clock.advance(1);
    expect(steps.at(-1)).to.deep.equal({ block: header, late: 0n });
  });

  for (const [kind, ahead] of [
    ["final", 0n],
    ["about to be final", 3n],
    ["far in the future", 1_000_000n],
  ] as const) {
    it(`limits the reads that peers cause with false hints about blocks that are ${kind}`, async () => {
      const heads = chain.reader(IN_TURN);
      const steps = follow(heads, "lane headers", 4n);
      for (let count = 0n; count < 1_200n; count++) {
        heads.hint("lane headers", chain.final + ahead * (1n + (count % 2n)));
        await chain.clock.advance(50);
      }
      // A minute has 133 polls and 33 lane headers.
      expect(chain.reads.length).to.be.at.most(75);
      expect(steps.length).to.be.at.most(34);
      expect(await delayOf(headerOf(chain.emit()), steps)).to.be.at.most(12 * POLL_MS);
    });
  }

  it("reads the final block again on the next poll if a periodic read returns the same block as before", async () => {
    const heads = chain.reader();
    poll(heads);
    chain.behind += 20;
    await chain.clock.advance(20 * POLL_MS);
    chain.behind = 2;
    await chain.clock.advance(POLL_MS);
    expect((await heads.newest(stop.signal)).number).to.equal(119n);
  });

  it("backs off while a chain that has stalled owes a lane header", async () => {
    const heads = chain.reader(IN_TURN);
    follow(heads, "lane headers", 4n);
    chain.blockMs = Infinity;
    heads.hint("lane headers", 100n);
    await chain.clock.advance(1);
    heads.hint("lane headers", 100n);
    await chain.clock.advance(MINUTE_MS);
    expect(chain.reads.length).to.be.within(5, 20);
  });

  it("keeps throwing while reads fail, instead of returning an earlier block, and ends every wait", async () => {
    const heads = chain.reader();
    await heads.newest(stop.signal);
    const waiting = heads.untilFinal({ facts: ["rollup"], after: 1_000n, timeoutMs: Infinity }, stop.signal);
    chain.failure = new Error("no quorum");
    await chain.clock.advance(20 * POLL_MS);
    await waiting;
    for (let polls = 0; polls < 3; polls++) {
      expect(await heads.newest(stop.signal).catch(thrown)).to.equal(chain.failure);
      await chain.clock.advance(POLL_MS);
    }
  });

  it("still serves other callers if one caller aborts a shared read", async () => {
    const heads = chain.reader();
    const leaving = new AbortController();
    const given = heads.newest(leaving.signal);
    leaving.abort();
    expect(await given.catch(thrown)).to.equal(leaving.signal.reason);
    expect((await heads.newest(stop.signal)).number).to.equal(98n);
  });

  it("makes no requests once nobody waits", async () => {
    follow(chain.reader(), "rollup");
    await chain.clock.advance(POLL_MS);
    stop.abort();
    await chain.clock.advance(MINUTE_MS);
    expect([chain.reads, chain.hints]).to.deep.equal([[0], []]);
  });

  describe("views", () => {
    let asked: string[];

    /** Reads a view whenever it may have changed. `respond` plays the endpoints. */
    function view(heads: HeadReader, fact: Fact, data: string, respond = (_turn: number): string => "0x"): string[] {
      const results: string[] = [];
      repeat(async () => {
        const since = chain.clock.monotonic();
        const ask = async (turn: number): Promise<ViewResponse> => {
          asked.push(data);
          return { result: respond(turn), provider: `${turn % 2}` };
        };
        results.push(await heads.view(GATEWAY, data, ask));
        await chain.clock.sleep(POLL_MS, stop.signal);
        await heads.untilStale({ facts: [fact], since }, stop.signal);
      });
      return results;
    }

    /** Starts loops for three views, and waits until two endpoints have confirmed them. */
    async function settled(options: Partial<PollingOptions> = IN_TURN): Promise<void> {
      const heads = chain.reader(options);
      view(heads, "lanes", LANE_VIEW);
      view(heads, "epoch", EPOCH_VIEW);
      view(heads, "constants", CONSTANT_VIEW);
      await chain.clock.advance(2 * SWEEP_MS + 1_000);
      asked = [];
    }

    beforeEach(() => {
      asked = [];
    });

    it("asks for a view once in nine minutes while nothing changes", async () => {
      await settled();
      await chain.clock.advance(10 * MINUTE_MS);
      expect(asked).to.have.members([LANE_VIEW, EPOCH_VIEW, CONSTANT_VIEW]);
    });

    for (const [event, topic, views] of [
      ["a message", SENT, [LANE_VIEW]],
      ["a rotation", ROTATED, [LANE_VIEW, EPOCH_VIEW]],
    ] as const) {
      it(`asks once for the views that ${event} changes, although several hints report it`, async () => {
        await settled();
        chain.emit(GATEWAY, topic);
        await chain.clock.advance(SWEEP_MS - 2_000);
        expect(asked).to.have.members([...views]);
      });

      it(`asks for them within 30 seconds if no hint reports ${event} [CHAIN-10]`, async () => {
        await settled();
        chain.tamper = () => [];
        chain.emit(GATEWAY, topic);
        await chain.clock.advance(SWEEP_MS);
        expect(asked).to.have.members([...views]);
      });
    }

    it("asks the next endpoint after every sweep for as long as two endpoints disagree", async () => {
      const results = view(chain.reader(IN_TURN), "lanes", LANE_VIEW, (turn) => (turn % 2 === 0 ? "lie" : "truth"));
      await chain.clock.advance(10 * SWEEP_MS);
      expect(results.slice(-4)).to.include.members(["lie", "truth"]);
    });

    it("asks after every sweep for a view that reports no fact", async () => {
      view(chain.reader(IN_TURN), "lanes", "0x00000003");
      await chain.clock.advance(SWEEP_MS + 1_000);
      asked = [];
      await chain.clock.advance(5 * SWEEP_MS);
      expect(asked).to.have.length(5);
    });

    it("keeps no response from before the first final block", async () => {
      chain.failure = new Error("no quorum");
      const heads = chain.reader();
      await heads.view(GATEWAY, LANE_VIEW, async () => ({ result: "0x01", provider: undefined }));
      expect(await heads.view(GATEWAY, LANE_VIEW, async () => ({ result: "0x02", provider: undefined }))).to.equal(
        "0x02",
      );
    });

    it("does not keep a failure", async () => {
      const heads = chain.reader();
      await heads.view(GATEWAY, LANE_VIEW, () => Promise.reject(new Error("silent"))).catch(thrown);
      expect(await heads.view(GATEWAY, LANE_VIEW, async () => ({ result: "0x01", provider: "0" }))).to.equal("0x01");
    });
  });
});
