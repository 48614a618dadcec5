import { expect } from "chai";
import { FREE_SEAT, type SessionLeaf } from "../../../../../protocol/layer2/ledger/leaves";
import { forcedBytes } from "../../../../../protocol/layer2/transactions/l1QueueEntries";
import { encodeTransaction, type Transaction } from "../../../../../protocol/layer2/transactions/transactions";
import type { RulesCall, RulesResult } from "../../../../../protocol/layer2/transition/rulesCall";
import { moveJson, sessionJson, type PendingState } from "../../../../../relayer/layer2/sequencer/api/apiJson";
import { extraTimeUntil } from "../../../../../relayer/layer2/sequencer/intake/extraTime";
import { Timeouts } from "../../../../../relayer/layer2/sequencer/intake/timeouts";
import { parseSession, type L2Session } from "../../../../../sdk/layer2/sequencerApi";
import { afterMove } from "../../../../../sdk/site/table/tableReport";
import { forcedIn, player } from "../../../../support/layer2/ledger";
import { balance, balanceOf, type StartOptions } from "../../../../support/layer2/sequencer";
import { SequencerScene, gameLeaf, runningSession } from "../../../../support/layer2/sequencerScene";
import { until } from "../../../../support/until";

const HOUR = 3_600;
const FUNDS = 1_000_000n;
const WAGER = 1_000n;
/** Time after which the grace period of a table with one-minute turns is over. */
const GRACE = 70;

type Terms = StartOptions & { readonly players?: number; readonly moveSeconds?: number };

/** Rules in which each move names the next seat to move, and a seat that is timed out loses. State: seat, has lost. */
function passing(call: RulesCall): RulesResult {
  if (call.call === "start") return { state: Uint8Array.of(0, 0) };
  const [seat = 0, hasLost] = call.state;
  if (call.call === "expire") return { state: Uint8Array.of(seat, 1) };
  if (call.call === "play") return call.player === seat ? { state: Uint8Array.of(call.move[0] ?? 0, 0) } : undefined;
  const winner = seat === 0 ? 1 : 0;
  const shareBps = Array.from({ length: call.players }, (_, each) => (each === winner ? 10_000n : 0n));
  return { over: hasLost === 1, shareBps };
}

describe("extraTimeUntil", () => {
  const lengthOf = (moveSeconds: number): number =>
    Number(extraTimeUntil({ deadline: BigInt(moveSeconds), moveSeconds, extensions: 0 }));

  it("gives 9 hours and 51 minutes for a one-minute turn, 5 hours for a one-hour turn, and at least 4 hours for any turn [SEQ-12]", () => {
    expect(Math.floor(lengthOf(60) / 60)).to.equal(9 * 60 + 51);
    expect(Math.floor(lengthOf(HOUR) / 60)).to.equal(5 * 60);
    const shortest = Math.min(...Array.from({ length: 2 * HOUR }, (_, at) => lengthOf(60 + at)));
    expect(Math.floor(shortest / 60)).to.equal(4 * 60);
  });
});

describe("Timeouts.extraTimeUntil", () => {
  /** Returns the extra time after seat 0 has moved an hour late, in a game whose maximum duration ends at `endsBy`. */
  function afterLateMove(endsBy: bigint): bigint | undefined {
    const before = runningSession(10_000);
    const seats = before.seats.with(0, { ...FREE_SEAT, nonce: 1n });
    const timeouts = new Timeouts(gameLeaf, { now: () => 0, monotonic: () => 0 }, 1);
    timeouts.update([{ index: 1, after: before }]);
    timeouts.update([{ index: 1, after: { ...before, seats, deadline: 3_660n, endsBy } }]);
    return timeouts.extraTimeUntil(1);
  }

  it("gives no extra time if the late move has used up the game's maximum duration", () => {
    expect(afterLateMove(3_600n)).to.equal(undefined);
    expect(afterLateMove(3_601n)).to.be.above(3_660n);
  });
});

describe("Sequencer: extra time after a late move", () => {
  let scene: SequencerScene;
  let session: number;

  afterEach(() => scene.stop());

  const table = (): SessionLeaf => scene.leaf(session) as SessionLeaf;
  const pending = (): PendingState => scene.running.sequencer.state as PendingState;
  const reported = (): L2Session => parseSession(sessionJson(pending(), session)) as L2Session;
  const timingOut = (): Transaction => ({ kind: "SessionTimeout", session });
  const timeOut = (): Promise<string> => scene.submit(encodeTransaction(timingOut()));
  const moving = (seat: number, next: number): Transaction => ({
    kind: "SessionMove",
    session,
    player: seat,
    move: Uint8Array.of(next),
  });

  async function move(seat: number, next: number): Promise<void> {
    expect(await scene.send(seat, moving(seat, next))).to.equal("taken");
  }

  /** Starts a table after the grace period of the sequencer's own start. Seat 0 is to move. */
  async function begin({ players = 2, moveSeconds = 60, ...options }: Terms = {}): Promise<void> {
    scene = await SequencerScene.open(players, { callRules: passing, ...options });
    await scene.pass(GRACE);
    const terms = { players, moveSeconds, lifeSeconds: 100 * moveSeconds, stake: WAGER };
    session = await scene.table(0, 1, terms);
    for (let seat = 2; seat < players; seat++) await scene.created(seat, scene.joining(session, balanceOf(seat)));
    await scene.posted();
  }

  async function outage(seconds: number): Promise<void> {
    scene.jump(seconds);
    await scene.polled();
  }

  /** Moves the clock to a second, by which the sequencer has been available for a grace period. */
  async function passUntil(time: bigint, grace = GRACE): Promise<void> {
    await scene.posted();
    await outage(Number(time - scene.chain.time) - grace);
    await scene.pass(grace);
  }

  /** Checks that neither the sequencer nor a player can time the turn out after its normal deadline. */
  async function expectExtraTime(): Promise<void> {
    const { state } = table();
    await scene.pass(2 * GRACE);
    expect(await timeOut()).to.equal("WRONG_TIME");
    expect(table()).to.deep.include({ kind: "Session", state, extensions: 0 });
  }

  async function expectLoser(seat: number): Promise<void> {
    await scene.reaches(session, { kind: "FinishedSession" });
    expect(balance(scene.running, seat)).to.equal(FUNDS - WAGER);
  }

  async function force(body: Uint8Array, seat: number): Promise<void> {
    const consumed = (): bigint => scene.running.sequencer.state?.engine.consumed ?? 0n;
    const before = consumed();
    scene.chain.enqueue({ kind: "Forced", sender: player(seat).address, body });
    await scene.pass(2);
    await until("the forced transaction is executed", () => consumed() > before);
    await scene.posted();
  }

  it("does not time out the waiting player if the opponent moves three hours late while the probe fails [SEQ-12]", async () => {
    await begin({ isProbed: true });
    scene.running.sequencer.health.probed(false);
    await outage(3 * HOUR);
    await move(0, 1);
    for (let seconds = 0; seconds < 150; seconds += 3) {
      scene.running.sequencer.health.probed(true);
      await scene.pass(3);
    }
    expect(scene.running.sequencer.health.probed(true)).to.equal(undefined);
    expect(await timeOut()).to.equal("WRONG_TIME");
    await move(1, 0);
  });

  it("restarts the turn three times, and then times out a player who never returns [SEQ-12]", async () => {
    await begin();
    await outage(3 * HOUR);
    await move(0, 1);
    const promised = reported().extraTimeUntil as bigint;
    for (const extensions of [1, 2, 3]) {
      await passUntil(table().deadline + BigInt(HOUR - 60) + 2n);
      await scene.reaches(session, { extensions });
    }
    await passUntil(promised);
    expect(await timeOut()).to.equal("WRONG_TIME");
    await scene.pass(GRACE);
    await expectLoser(1);
  });

  it("times out the late player after a normal turn once the waiting player has replied in time [SEQ-12]", async () => {
    await begin();
    await outage(3 * HOUR);
    await move(0, 1);
    await move(1, 0);
    await scene.pass(GRACE);
    await expectLoser(0);
  });

  it("gives no extra time after a move that is only 20 seconds late", async () => {
    await begin();
    await outage(80);
    await move(0, 1);
    await scene.pass(GRACE);
    await expectLoser(1);
  });

  it("gives extra time after a move in the grace period of a short outage [SEQ-12]", async () => {
    await begin();
    await outage(70);
    await scene.pass(50);
    await move(0, 1);
    await expectExtraTime();
  });

  it("gives extra time after a move that meets the deadline of a restarted turn [SEQ-12]", async () => {
    await begin();
    await outage(HOUR);
    await scene.pass(GRACE);
    await scene.reaches(session, { extensions: 1 });
    await passUntil(table().deadline - 10n);
    await move(0, 1);
    await expectExtraTime();
  });

  it("gives the late player extra time too if the waiting player uses their own to move late [SEQ-12]", async () => {
    await begin();
    await outage(HOUR);
    await move(0, 1);
    await passUntil(table().deadline + 1_800n);
    await move(1, 0);
    await expectExtraTime();
  });

  it("keeps the extra time if the late player moves twice in a row, as with a commitment and its reveal [SEQ-12]", async () => {
    await begin();
    await outage(HOUR);
    await move(0, 0);
    await move(0, 1);
    await expectExtraTime();
  });

  it("keeps the extra time for the last of four players if the others move promptly after the late move [SEQ-12]", async () => {
    await begin({ players: 4 });
    await outage(HOUR);
    for (const seat of [0, 1, 2]) await move(seat, seat + 1);
    await expectExtraTime();
  });

  it("rejects a prompt timeout at a protected table after a late move [SEQ-12]", async () => {
    await begin({ moveSeconds: HOUR });
    await outage(3 * HOUR);
    await move(0, 1);
    await passUntil(table().deadline + 100n, 970);
    expect(await timeOut()).to.equal("WRONG_TIME");
    expect(table()).to.include({ kind: "Session", extensions: 0 });
  });

  it("gives extra time after a late move that is forced through layer 1, which a forced timeout does not end [SEQ-12]", async () => {
    await begin();
    await outage(HOUR);
    await force(forcedIn({ committedLeaf: scene.leaf }, moving(0, 1)), 0);
    expect(table().state[0]).to.equal(1);
    await expectExtraTime();
    await force(forcedBytes(timingOut()), 0);
    expect(table()).to.include({ kind: "Session", extensions: 0 });
  });

  for (const [source, checkpointBytes] of Object.entries({ log: 1_000_000, "latest checkpoint": 1 })) {
    it(`keeps the extra time after a restart that reads the late move from the ${source} [SEQ-12]`, async () => {
      await begin({ checkpointBytes });
      await outage(HOUR);
      await move(0, 1);
      await scene.posted();
      await scene.stop();
      await scene.start();
      await expectExtraTime();
    });
  }

  it("gives extra time after a late move if the sequencer crashed while the previous move's batch was open [SEQ-12]", async () => {
    await begin();
    await move(0, 1);
    await scene.stop();
    scene.jump(100);
    await scene.start();
    await move(1, 0);
    await expectExtraTime();
  });

  it("gives extra time after a late move if the machine was suspended while the previous move's batch was open [SEQ-12]", async () => {
    let suspendedMs = 0;
    await begin();
    await scene.stop();
    await scene.start({ clock: { ...scene.clock, monotonic: () => scene.clock.monotonic() - suspendedMs } });
    await move(0, 1);
    suspendedMs = 100_000;
    await outage(100);
    await move(1, 0);
    await expectExtraTime();
  });

  it("gives extra time if moves that were made before an outage are executed again after it [SEQ-12]", async () => {
    await begin();
    await move(0, 1);
    await move(1, 0);
    await scene.stop();
    scene.jump(HOUR);
    await scene.start();
    expect(scene.running.events.find(({ kind }) => kind === "rebased")).to.include({ again: 2 });
    await expectExtraTime();
  });

  it("reports the extra time in a seat's move events until the waiting player has replied", async () => {
    await begin();
    let shown = reported();
    const showMove = async (seat: number): Promise<void> => {
      const before = table();
      await move(seat, 1 - seat);
      const event = moveJson(pending(), session, [{ index: session, before, after: table() }]);
      shown = afterMove(shown, event) as L2Session;
      expect(shown).to.deep.equal(reported());
    };
    await outage(HOUR);
    await showMove(0);
    expect(shown.extraTimeUntil).to.equal(extraTimeUntil(table()));
    await showMove(1);
    expect(shown).not.to.have.property("extraTimeUntil");
  });
});
