import { mock } from "node:test";
import { expect } from "chai";
import { TICK_MS } from "../../../protocol/game/live";
import { decodeInput, decodeRefereeMessage, type RefereeMessage } from "../../../protocol/game/liveMessages";
import type { Position } from "../../../sdk/board/host";
import { Lock } from "../../../sdk/live/lock";
import type { LinkStatus } from "../../../sdk/live/matchLink";
import { Room } from "../../../sdk/live/room";
import { OnlineMatch, type MatchState } from "../../../web/src/features/play/match/onlineMatch";
import { MOCK_TICKS, mockLiveRules } from "../../support/live/simulatedMatch";

/** More steps than the wait for an absent seat and a whole match take. */
const WHOLE_MATCH_STEPS = 1_000;

/** Connects an `OnlineMatch` to the first seat of a room, without a network. The other seat stays absent. */
async function seatInRoom() {
  const rules = await mockLiveRules();
  const room = new Room(rules, new Lock(2));
  let now = 0;
  mock.timers.enable({ apis: ["setInterval"] });
  mock.method(performance, "now", () => now);
  const received: RefereeMessage[] = [];
  const inputs: (number | undefined)[] = [];
  let listener = (_message: RefereeMessage): void => undefined;
  room.connect(0, (bytes) => {
    const message = decodeRefereeMessage(bytes)!;
    received.push(message);
    listener(message);
  });
  const link = {
    status: "connected" as LinkStatus,
    onStatus: undefined as ((status: LinkStatus) => void) | undefined,
    connect: () => undefined,
    close: () => undefined,
    send(bytes: Uint8Array): void {
      inputs.push(decodeInput(bytes)?.input);
      room.receive(0, bytes);
    },
    listen(next: typeof listener): void {
      listener = next;
      received.forEach(next);
    },
  };
  const states: MatchState[] = [];
  const match = new OnlineMatch(link, (state) => states.push(state));
  const run = (steps: number): void => {
    for (let step = 0; step < steps; step++) {
      now += TICK_MS;
      mock.timers.tick(TICK_MS);
      room.step();
    }
  };
  return { match, room, link, states, inputs, run, playing: match.play(rules, 0, 2) };
}

describe("Web app: OnlineMatch", () => {
  afterEach(() => {
    mock.timers.reset();
    mock.reset();
  });

  it("sends nothing to the referee until the board has loaded", async () => {
    const { match, inputs, run, playing } = await seatInRoom();
    run(30);
    expect(inputs).to.deep.equal([]);
    match.feed.attach(() => undefined);
    await playing;
    run(30);
    expect(inputs).not.to.deep.equal([]);
  });

  it("sends every world to the board, but reports only the stages and the result to the page", async () => {
    const { match, states, run, playing } = await seatInRoom();
    const shown: Position[] = [];
    match.feed.attach((position) => shown.push(position));
    match.feed.onInput(1);
    await playing;
    run(WHOLE_MATCH_STEPS);
    expect(shown.length).to.be.at.least(MOCK_TICKS);
    expect(shown.at(-1)?.shares).to.deep.equal([10_000, 0]);
    expect(states.map(({ stage, result, hasDiverged }) => [stage, result?.type, hasDiverged])).to.deep.equal([
      ["waiting", undefined, undefined],
      ["running", undefined, undefined],
      ["running", "verdict", false],
    ]);
  });

  it("reports the result and the link's status even if the board never loads", async () => {
    const { match, room, link } = await seatInRoom();
    room.cancel("OUT_OF_TIME");
    link.onStatus?.("closed");
    expect(match.state).to.deep.include({ link: "closed", result: { type: "cancelled", reason: "OUT_OF_TIME" } });
  });

  it("gives a reloaded board the newest world, and releases the input that the old board held", async () => {
    const { match, inputs, run, playing } = await seatInRoom();
    match.feed.attach(() => undefined);
    await playing;
    match.feed.onInput(7);
    run(10);
    expect(inputs.at(-1)).to.equal(7);
    const shown: Position[] = [];
    match.feed.attach((position) => shown.push(position));
    expect(shown).to.deep.equal([match.feed.position]);
    run(10);
    expect(inputs.at(-1)).to.equal(0);
  });

  it("does not start playing if it was closed while the board was loading", async () => {
    const { match, inputs, run, playing } = await seatInRoom();
    match.close();
    match.feed.attach(() => undefined);
    await playing;
    run(30);
    expect(inputs).to.deep.equal([]);
  });
});
