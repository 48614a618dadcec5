import { expect } from "chai";
import { hexlify } from "ethers";
import { TICK_MS } from "../../../protocol/game/live";
import { encodeInput } from "../../../protocol/game/liveMessages";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import type { LiveRules } from "../../../sdk/live/liveRules";
import { Lock } from "../../../sdk/live/lock";
import { Match } from "../../../services/live/match";
import { Ticker } from "../../../services/live/ticker";
import { LIVE_FREE } from "../../support/live/liveScene";
import { mockLiveRules } from "../../support/live/simulatedMatch";
import { ManualClock } from "../../support/manualClock";
import { playerOf } from "./refereeScene";

describe("Referee: Ticker", () => {
  let clock: ManualClock;
  let ticker: Ticker;
  let lateness: number[];
  let end: AbortController;

  beforeEach(() => {
    clock = new ManualClock();
    lateness = [];
    ticker = new Ticker(clock, (lateMs) => lateness.push(lateMs));
    end = new AbortController();
    ticker.run(end.signal).catch(() => undefined);
  });
  afterEach(() => end.abort());

  /** Adds matches whose steps take `cost.ms` each, and returns the times of each one's steps. */
  function addMatches(count: number, cost: { ms: number }): readonly number[][] {
    return Array.from({ length: count }, () => {
      const times: number[] = [];
      const step = (): void => {
        times.push(clock.monotonic());
        clock.block(cost.ms);
      };
      ticker.add({ step });
      return times;
    });
  }

  const gapsOf = (times: readonly number[]): number[] => times.slice(1).map((time, at) => time - times[at]!);

  it("spreads 100 matches that use half a core so that no tick is 10 ms late, also after a stall [REFEREE-6]", async () => {
    const matches = addMatches(100, { ms: TICK_MS / 200 });
    await clock.advance(1_000 + TICK_MS);
    for (const times of matches) expect(times.length).to.be.within(29, 31);
    expect(Math.max(...lateness)).to.be.below(10);

    clock.block(500);
    await clock.advance(4 * TICK_MS);
    lateness.length = 0;
    await clock.advance(5_000);
    expect(Math.max(...lateness)).to.be.below(5);
    expect(ticker.isOverloaded).to.equal(false);
    expect(Math.min(...matches.flatMap(gapsOf))).to.be.at.least(TICK_MS / 2);
  });

  it("slows all matches alike when their steps take longer than a tick, and recovers without a burst [REFEREE-6]", async () => {
    const cost = { ms: TICK_MS / 8 };
    const matches = addMatches(16, cost);
    await clock.advance(6_000);
    const counts = matches.map(({ length }) => length);
    expect(Math.max(...counts) - Math.min(...counts)).to.be.at.most(1);
    expect([counts[0]! < 100, ticker.isOverloaded]).to.deep.equal([true, true]);

    cost.ms = 0;
    await clock.advance(5_000);
    expect(ticker.isOverloaded).to.equal(false);
    expect(Math.min(...matches.flatMap(gapsOf))).to.be.at.least(TICK_MS / 2);
  });

  it("cancels a match whose rules throw, and continues the others", async () => {
    const rules = await mockLiveRules();
    const broken = Object.assign(Object.create(rules) as LiveRules, {
      tick(): never {
        throw new RangeError("out of memory");
      },
    });
    const errors: unknown[] = [];
    const matches = [broken, rules].map((each) => {
      const lock = new Lock(2);
      const players = [playerOf(0), playerOf(1)];
      const events = {
        onEnd: (match: Match) => ticker.remove(match),
        onError: (_: Match, error: unknown) => errors.push(error),
      };
      const match = new Match({ settings: LIVE_FREE, players }, each, lock, events);
      const state = `${hexlify(lock.setup)}02`;
      match.start({ ...LIVE_FREE, stake: 0n, game: { gameId: 1n, asset: 0 }, players, state } as unknown as L2Session);
      ticker.add(match);
      return match;
    });
    for (let rounds = 0; rounds < 45; rounds++) {
      for (const match of matches) {
        for (const player of [0, 1]) match.receive(player, encodeInput({ stamp: 0, input: 1 }));
      }
      await clock.advance(10 * TICK_MS);
    }
    expect(matches[0]?.result).to.deep.equal({ type: "cancelled", reason: "RULES_FAILED" });
    expect([matches[1]?.result?.type, errors.length]).to.deep.equal(["verdict", 1]);
  });
});
