import { expect } from "chai";
import { WORK_RATES } from "../../../../../protocol/layer2/batches/batchRateLimiter";
import { encodeTransaction } from "../../../../../protocol/layer2/transactions/transactions";
import { balanceOf, player } from "../../../../support/layer2/sequencer";
import { SequencerScene } from "../../../../support/layer2/sequencerScene";

/** The gas that the rate limit charges as 83 ms. */
const CALL_GAS = 83_000 * Number(WORK_RATES.gasPerMicro);

describe("Sequencer: policy for opening and joining tables", () => {
  let scene: SequencerScene;

  beforeEach(async () => {
    scene = await SequencerScene.open(2, { fastStakes: new Map([[0, 100n]]) }, CALL_GAS);
  });
  afterEach(() => scene.stop());

  const open = (terms: Parameters<SequencerScene["opening"]>[1]) => scene.send(0, scene.opening(0, terms));

  it("rejects a wager above the cap with STAKE_TOO_HIGH only if turns are shorter than an hour, even at a table opened through L1", async () => {
    const high = { moveSeconds: 3_599, stake: 101n };
    const session = scene.game + 1;
    scene.chain.enqueue({ kind: "Forced", sender: player(0).address, body: encodeTransaction(scene.opening(0, high)) });
    await scene.reaches(session, { kind: "Session" });
    expect(await scene.send(1, scene.joining(session, balanceOf(1)))).to.equal("STAKE_TOO_HIGH");
    const codes = [await open(high), await open({ ...high, stake: 100n }), await open({ ...high, moveSeconds: 3_600 })];
    expect(codes).to.deep.equal(["STAKE_TOO_HIGH", "taken", "taken"]);
  });

  it("rejects tables with a wager with WAGERS_DISABLED if wagers are off, even those opened through L1", async () => {
    await scene.stop();
    scene = await SequencerScene.open(2, { wagers: false }, 1_000_000);
    const wagered = { moveSeconds: 3_600, stake: 1n };
    const session = scene.game + 1;
    const body = encodeTransaction(scene.opening(0, wagered));
    scene.chain.enqueue({ kind: "Forced", sender: player(0).address, body });
    await scene.reaches(session, { kind: "Session" });
    const joined = await scene.send(1, scene.joining(session, balanceOf(1)));
    const opened = [await open(wagered), await open({ ...wagered, moveSeconds: 60 }), await open({ stake: 0n })];
    expect([joined, ...opened]).to.deep.equal(["WAGERS_DISABLED", "WAGERS_DISABLED", "WAGERS_DISABLED", "taken"]);
  });

  it("rejects a table with WRONG_TERMS if its start deadline is more than 25 hours away", async () => {
    const startBy = scene.chain.time + 25n * 3_600n;
    expect([await open({ startBy: startBy + 1n }), await open({ startBy })]).to.deep.equal(["WRONG_TERMS", "taken"]);
  });

  it("rejects a table with TABLES_FULL if no capacity can be reserved for its moves, until another table ends", async () => {
    // Such a table reserves 2.3% of the capacity, and a client without a stake may reserve 3.1%.
    const large = { players: 8, moveSeconds: 60 };
    const session = await scene.created(0, scene.opening(0, large));
    expect([await open(large), await scene.send(1, scene.joining(session, balanceOf(1)), "client 0")]).to.deep.equal([
      "TABLES_FULL",
      "taken",
    ]);
    for (const who of [0, 1]) await scene.created(who, { kind: "SessionLeave", session, balance: balanceOf(who) });
    expect(await open(large)).to.equal("taken");
  });
});
