import { expect } from "chai";
import { LIVE_CALL_GAS, LIVE_TABLE } from "../../../../../protocol/game/live";
import { SAMPLE_RULES } from "../../../../../protocol/game/sampleRules";
import { encodeTransaction } from "../../../../../protocol/layer2/transactions/transactions";
import { Lock } from "../../../../../sdk/live/lock";
import type { RulesSource } from "../../../../../sdk/rules/rulesExecutor";
import { balance, balanceOf, player } from "../../../../support/layer2/sequencer";
import { SequencerScene } from "../../../../support/layer2/sequencerScene";
import { forgeriesOf } from "../../../../support/live/forgedVerdicts";
import { LIVE_TERMS, mockLiveCode, sourceOf } from "../../../../support/live/liveTables";
import { until } from "../../../../support/until";

const FAST_STAKE = 100n;
const FUNDS = 1_000_000n;
const PROTECTED = { moveSeconds: 3_600, lifeSeconds: 360_000 };

describe("Sequencer: real-time tables", () => {
  let scene: SequencerScene;
  let lock: Lock;

  async function openScene(codes: RulesSource): Promise<void> {
    scene = await SequencerScene.open(2, { codes, fastStakes: new Map([[0, FAST_STAKE]]) }, LIVE_CALL_GAS);
    lock = new Lock(2);
  }
  afterEach(() => scene.stop());

  const termsOf = (changes = {}) => ({ ...LIVE_TERMS, stake: FAST_STAKE, setup: lock.setup, ...changes });
  const open = (changes = {}) => scene.send(0, scene.opening(0, termsOf(changes)));
  const balances = () => [0, 1].map((who) => balance(scene.running, who));
  const ended = (session: number) => until("the table has ended", () => scene.leaf(session)?.kind !== "Session");

  describe("with the rules of a real-time game", () => {
    beforeEach(async () => openScene(sourceOf(await mockLiveCode())));

    it("rejects a wager above the cap for fast tables, and turns of an hour or more at any wager", async () => {
      const high = { stake: FAST_STAKE + 1n };
      expect(await open(high)).to.equal("STAKE_TOO_HIGH");
      expect(await open({ ...PROTECTED, ...high })).to.equal("WRONG_TERMS");
      expect(await open({ ...PROTECTED, stake: 0n })).to.equal("WRONG_TERMS");
      expect(await open({ ...PROTECTED, moveSeconds: 3_599 })).to.equal("taken");
    });

    it("rejects a join with WRONG_TERMS if the table was opened through layer 1 with turns of an hour", async () => {
      const session = scene.game + 1;
      const body = encodeTransaction(scene.opening(0, termsOf({ ...PROTECTED, stake: FUNDS })));
      scene.chain.enqueue({ kind: "Forced", sender: player(0).address, body });
      await scene.reaches(session, { kind: "Session" });
      expect(await scene.send(1, scene.joining(session, balanceOf(1)))).to.equal("WRONG_TERMS");
      expect(balances()).to.deep.equal([0n, FUNDS]);
    });

    it("refunds a table without a verdict after its deadline, although no player sends anything [LIVE-1]", async () => {
      const session = await scene.table(0, 1, termsOf());
      await scene.pass(LIVE_TABLE.moveSeconds - 10);
      expect(balances()).to.deep.equal([FUNDS - FAST_STAKE, FUNDS - FAST_STAKE]);
      await scene.pass(20);
      await ended(session);
      expect(balances()).to.deep.equal([FUNDS, FUNDS]);
    });

    it("still refunds that table after its deadline if the sequencer restarts from its log during the match", async () => {
      const session = await scene.table(0, 1, termsOf());
      await scene.stop();
      await scene.start();
      await scene.pass(LIVE_TABLE.moveSeconds + 20);
      await ended(session);
      expect(balances()).to.deep.equal([FUNDS, FUNDS]);
    });

    it("rejects forged verdicts with RULES_REJECTED, and pays the referee's although no player settles the table", async () => {
      const session = await scene.table(0, 1, termsOf());
      const verdict = lock.verdict([10_000n, 0n]);
      for (const [name, move] of forgeriesOf(verdict)) {
        const forged = { kind: "SessionMove", session, player: 1, move } as const;
        expect(await scene.send(1, forged), name).to.equal("RULES_REJECTED");
      }
      expect(await scene.send(0, scene.moving(session, verdict))).to.equal("taken");
      await scene.pass(LIVE_TABLE.moveSeconds + 10);
      await ended(session);
      expect(balances()).to.deep.equal([FUNDS + FAST_STAKE, FUNDS - FAST_STAKE]);
    });
  });

  it("accepts turns of an hour for a turn-based game whose setup is as long as a lock", async () => {
    await openScene(sourceOf(SAMPLE_RULES.TicTacToe));
    expect(await open({ ...PROTECTED, stake: FAST_STAKE + 1n })).to.equal("taken");
  });

  it("accepts turns of an hour, and keeps running, if the rules loop forever when asked whether they are real-time", async () => {
    // JUMPDEST, PUSH0, JUMP
    await openScene(sourceOf("0x5b5f56"));
    expect(await open(PROTECTED)).to.equal("taken");
  });
});
