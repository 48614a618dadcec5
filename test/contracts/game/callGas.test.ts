import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ENTRY_WORK, workOfChanges, workOfTransaction } from "../../../protocol/layer2/work";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { deployFurnace } from "../../support/games/furnace";
import { create, deployGames } from "../../support/contracts/gamesFixture";
import { ChallengerRig } from "../../support/layer2/adversary";
import { callRules, forceSettlement, furnaceScene } from "../../support/layer2/furnaceScene";
import { commit } from "../../support/layer2/rollup";
import { Bout, deployChannels, deposit, newChannel } from "../../support/contracts/stateChannels";

const ROUNDS = 5;

describe("Per-game gas limit for calls to the rules (callGas)", () => {
  it("reverts registration with CallGasOutOfRange below 10,000 or above 1,000,000", async () => {
    const { registry, rules } = await loadFixture(deployGames);
    const register = async (callGas: number) => registry.registerGame(await rules.getAddress(), 0, callGas, "", 0);
    for (const callGas of [9_999, 1_000_001]) {
      await expect(register(callGas))
        .to.be.revertedWithCustomError(registry, "CallGasOutOfRange")
        .withArgs(callGas, 10_000, 1_000_000);
    }
    await register(10_000);
    expect((await registry.gameOf(2)).callGas).to.equal(10_000);
  });

  it("gives an on-chain call to the rules exactly the registered gas, so that one gas less makes it fail", async () => {
    const fixture = await loadFixture(deployGames);
    const { registry, engine, rules, alice, bob } = fixture;
    const { address, gas } = await deployFurnace(ROUNDS);
    await registry.registerGame(address, 0, gas, "", 0);
    await registry.registerGame(address, 0, gas - 1, "", 0);
    const call = rules.interface.encodeFunctionData("outcome", ["0x00"]);
    await registry.callGameFunction(2, call);
    await expect(registry.callGameFunction(3, call))
      .to.be.revertedWithCustomError(registry, "GameCallFailed")
      .withArgs(3, call.slice(0, 10));
    await expect(create(fixture, {}, alice, 3n)).to.be.revertedWithCustomError(engine, "StartRejected");
    const session = await create(fixture, { stake: 0n }, alice, 2n);
    await engine.connect(bob).joinGame(session);
    expect((await engine.sessionOf(session)).callGas).to.equal(gas);
    // Far below the most that a game may name.
    await engine.connect(alice).playGame(session, "0x", { gasLimit: 500_000 });
    expect((await engine.sessionOf(session)).endedAt).to.equal(0);
  });

  it("reverts a state channel deposit with WrongCallGas if the channel's callGas differs from the game's registered one", async () => {
    const fixture = await loadFixture(deployChannels);
    await expect(deposit(fixture, await newChannel(fixture, { callGas: 999_999n }), 0))
      .to.be.revertedWithCustomError(fixture.channels, "WrongCallGas")
      .withArgs(999_999, 1_000_000);
  });

  for (const missing of [0, 1]) {
    const condition = `if the game's callGas is ${missing === 0 ? "exactly enough" : "one gas too low"}`;

    it(`${missing === 0 ? "accepts" : "reverts"} a move in a state channel dispute ${condition}`, async () => {
      const fixture = await loadFixture(deployChannels);
      const { address, gas } = await deployFurnace(ROUNDS);
      await fixture.registry.registerGame(address, 0, gas - missing, "", 0);
      const { rules, callGas } = await fixture.registry.gameOf(2);
      const bout = await Bout.funded(fixture, { gameId: 2n, rules, callGas });
      const state = bout.state({ gameState: "0x01" });
      await bout.dispute(state);
      const move = bout.play(state, 0, "0x");
      if (missing === 0) await expect(move).to.changeEtherBalance(fixture.channels, 0n);
      else await expect(move).to.be.revertedWithCustomError(fixture.channels, "NothingToPlay").withArgs(bout.id);
    });

    it(`${missing === 0 ? "rejects" : "applies"} a forced rollup transaction that settles an unfinished game ${condition}`, async () => {
      const { address, gas } = await deployFurnace(ROUNDS);
      const layer2 = await furnaceScene(address, gas - missing);
      const { rollup, prover } = layer2.fixture;
      const before = layer2.ledger.work;
      const posted = await layer2.run([await forceSettlement(layer2)], missing === 0 ? { callRules } : {});
      expect(posted.segments[0]?.results).to.deep.equal([missing === 0 ? RESULT.RulesRejected : RESULT.Applied]);
      const withoutCall = ENTRY_WORK + workOfTransaction("SessionSettle") + workOfChanges(layer2.lastChanges());
      expect(posted.state.work - before).to.equal(withoutCall + gas - missing);
      await commit(layer2.fixture, posted, 0);
      await expect(rollup.proveFraud(layer2.proofOf(posted, 0, await prover.getAddress())))
        .to.be.revertedWithCustomError(rollup, "BatchIsValid")
        .withArgs(posted.batch.number, 0);
      const { node, signal } = await ChallengerRig.start(layer2.fixture);
      await node.step(signal);
      expect(node.replica.at.hash).to.equal(posted.hash);
    });
  }
});
