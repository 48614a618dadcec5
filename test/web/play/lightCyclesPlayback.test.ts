import { expect } from "chai";
import { TICK_MS } from "../../../protocol/game/live";
import { HEADINGS } from "../../../sdk/games/lightCycles";
import type { LiveRules } from "../../../sdk/live/liveRules";
import { Playback, standingOf, type Prediction } from "../../../web/samples/light-cycles/playback";
import { LightCyclesMatch, lightCyclesRules } from "../../support/games/lightCyclesMatch";

const { up, right } = HEADINGS;
const FRAME_MS = TICK_MS / 2;
/** A cycle covers a cell in eight frames. */
const CELLS_PER_FRAME = 1 / 8;

describe("Web app: motion of the light cycles board", () => {
  let rules: LiveRules;

  before(async () => {
    rules = await lightCyclesRules();
  });

  /** Starts a duel in which both cycles head right. The rival reaches the edge from column `rivalX`. */
  const start = (rivalX: number): LightCyclesMatch =>
    new LightCyclesMatch(rules, 2).place([
      [2, 10, right],
      [rivalX, 20, right],
    ]);
  const predictionOf = ({ view }: LightCyclesMatch, unconfirmedTicks = 0): Prediction => ({
    view,
    unconfirmedTicks,
    isPaused: false,
  });

  it("moves a cycle by the same distance in every frame, although the world moves it once in four ticks", () => {
    const match = start(2);
    match.step(2);
    const playback = new Playback(predictionOf(match), 0, 0);
    let [lastX] = playback.posesAt(0)[0]!.head;
    for (let frame = 1; frame <= 80; frame++) {
      if (frame % 2 === 0) {
        match.tick();
        playback.update(predictionOf(match), frame * FRAME_MS);
      }
      const [x] = playback.posesAt(frame * FRAME_MS)[0]!.head;
      expect(x - lastX).to.be.closeTo(CELLS_PER_FRAME, 0.001);
      lastX = x;
    }
  });

  it("leaves a cycle in place when a correction arrives, and then eases it onto its true trail", () => {
    const guessed = start(2);
    guessed.step(3);
    const actual = start(2);
    actual.step(1);
    actual.turn(1, up);
    actual.step(2);
    const playback = new Playback(predictionOf(guessed), 0, 0);
    const before = playback.posesAt(0)[1]!.head;
    playback.update(predictionOf(actual), 0);
    expect(playback.posesAt(0)[1]!.head).to.deep.equal(before);
    expect(playback.posesAt(FRAME_MS)[1]!.head[0]).to.be.within(3.3, before[0]);
    expect(playback.posesAt(400)[1]!.head[0]).to.be.closeTo(3, 0.01);
  });

  it("shows a crash and its point only once the referee has confirmed their tick", () => {
    const match = start(26);
    match.step(2);
    match.tick();
    const predicted = predictionOf(match, 2);
    const playback = new Playback(predicted, 0, 0);
    expect(standingOf(predicted)).to.deep.equal({ points: [0, 0], crashed: [], scorers: [] });
    expect(playback.posesAt(300)[1]!.isWrecked).to.equal(false);

    match.tick();
    const confirmed = predictionOf(match, 2);
    playback.update(confirmed, 300);
    expect(standingOf(confirmed)).to.deep.equal({ points: [1, 0], crashed: [1], scorers: [0] });
    expect(playback.posesAt(320)[1]!.isWrecked).to.equal(true);
  });
});
