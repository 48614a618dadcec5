import { expect } from "chai";
import { SAMPLE_RULES } from "../../../../protocol/game/sampleRules";
import { RUNNING } from "../../../../protocol/layer2/ledger/leaves";
import { StoredRules } from "../../../../relayer/layer2/follower/storedRules";
import type { SequencerEvent } from "../../../../relayer/layer2/sequencer/sequencerEvents";
import { DOMAIN } from "../../../support/layer2/ledger";
import { balanceOf, player } from "../../../support/layer2/sequencer";
import { SequencerScene } from "../../../support/layer2/sequencerScene";
import { until } from "../../../support/until";

const ROLLUP = { chainId: DOMAIN.chainId, rollup: DOMAIN.verifyingContract };
const EMPTY_STORE = { rollup: { code: async () => undefined, keepCode: async () => undefined } };

describe("StoredRules: a sequencer whose RPC endpoints have not reached the block that registered a game", () => {
  let scene: SequencerScene;
  let isLagging: boolean;
  let misses: number;

  async function getCode(): Promise<string> {
    if (!isLagging) return SAMPLE_RULES.TicTacToe;
    misses += 1;
    return "0x";
  }

  const newCodes = (): StoredRules => new StoredRules(ROLLUP, EMPTY_STORE, { getCode });

  beforeEach(async () => {
    isLagging = false;
    misses = 0;
    scene = await SequencerScene.open(2, { codes: newCodes(), send: false });
  });
  afterEach(() => scene.stop());

  /** Restarts the sequencer without the game's code, and lets its endpoints catch up after it has asked for that code. */
  async function restartBehind(): Promise<readonly SequencerEvent[]> {
    await scene.stop();
    isLagging = true;
    const started = scene.start({ codes: newCodes() });
    await until("the sequencer has asked for the code", () => misses > 0);
    isLagging = false;
    await started;
    return scene.running.events;
  }

  it("replays a submitted join with its logged result", async () => {
    const session = await scene.table(0, 1);
    const events = await restartBehind();
    expect(events.map(({ kind }) => kind)).to.not.include("rebased");
    expect(scene.leaf(session)).to.include({ kind: "Session", phase: RUNNING });
  });

  it("replays a forced join with its logged result", async () => {
    const session = await scene.created(0, scene.opening(0));
    const body = scene.sign(1, scene.joining(session, balanceOf(1)));
    scene.chain.enqueue({ kind: "Forced", sender: player(1).address, body });
    await scene.pass(1);
    await scene.reaches(session, { phase: RUNNING });
    await restartBehind();
    expect(scene.leaf(session) ?? {}).to.include({ kind: "Session", phase: RUNNING });
  });

  it("rejects a new join with BUSY until it has the code", async () => {
    const session = await scene.created(0, scene.opening(0));
    isLagging = true;
    expect(await scene.send(1, scene.joining(session, balanceOf(1)))).to.equal("BUSY");
    isLagging = false;
    expect(await scene.send(1, scene.joining(session, balanceOf(1)))).to.equal("taken");
    expect(scene.leaf(session)).to.include({ kind: "Session", phase: RUNNING });
  });
});
