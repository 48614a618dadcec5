import { mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { encodeTransaction } from "../../../../protocol/layer2/transactions/transactions";
import { DAY, Layer2, PARAMS, bodyOf } from "../../../support/layer2/rollup";
import { ALICE, BOB, expectCaught, openScene } from "../../../support/layer2/lies";
import { withdraw } from "../../../support/layer2/vault";
import type { StepReport } from "../../../../runtime/ports";
import { ChallengerRig } from "../../../support/layer2/adversary";

describe("Rollup challenger", () => {
  it("completes a fraud proof after a restart between committing to the proof and submitting it [FOLLOWER-4]", async () => {
    const scene = await openScene();
    const { fixture, layer2, draft, body } = scene;
    const { rollup } = fixture;
    const lie = await layer2.post(Layer2.lie(await draft([body()]), 0));
    const first = await ChallengerRig.start(fixture);
    await first.look();
    expect(first.ofKind("proof_committed").map(({ number }) => number)).to.deep.equal([lie.batch.number]);
    expect(first.ofKind("fraud_proven")).to.deep.equal([]);

    const second = await ChallengerRig.start(fixture, first.store);
    await second.settle();
    expect(second.ofKind("fraud_proven").map(({ number }) => number)).to.deep.equal([lie.batch.number]);
    expect(await rollup.queryFilter(rollup.filters.ProofCommitted())).to.have.length(1);
    expect(await rollup.isProvenInvalid(lie.hash)).to.equal(true);
  });

  it("reports a long computation when it builds a fraud proof, so that its process keeps the sender's lease", async () => {
    const { fixture, layer2, draft, body } = await openScene();
    const rig = await ChallengerRig.start(fixture);
    const reports: StepReport[] = [];
    Object.assign(rig.txManager, { reportStep: (report: StepReport) => reports.push(report) });
    await rig.look();
    expect(reports).to.deep.equal([]);

    await layer2.post(Layer2.lie(await draft([body()]), 0));
    await rig.look();
    expect(reports).to.deep.equal([{ kind: "computing", loop: "challenger" }]);
  });

  it("proves two consecutive batches invalid, withdraws both rewards, and then follows the next valid batch [FOLLOWER-2]", async () => {
    const scene = await openScene();
    const { fixture, layer2, draft, body } = scene;
    const { rollup, other, sequencer } = fixture;
    const lie = await layer2.post(Layer2.lie(await draft([body()]), 0));
    const rig = await expectCaught(scene, lie, 0);
    layer2.forgetFrom(lie);

    await rollup.connect(sequencer).payBond({ value: PARAMS.bond });
    const again = await layer2.post(Layer2.lie(await draft([body()]), 0));
    await rig.settle();
    expect(await rollup.isProvenInvalid(again.hash)).to.equal(true);
    expect(rig.ofKind("reward_withdrawn").map(({ amount }) => amount)).to.deep.equal([
      PARAMS.bond / 2n,
      PARAMS.bond / 2n,
    ]);
    layer2.forgetFrom(again);

    await time.increase(DAY);
    const transfer = { kind: "Transfer", from: ALICE.balance, to: BOB.balance, amount: 9n } as const;
    const honest = await layer2.post(await draft([body([ALICE.number, transfer, 1n])]), other);
    await rig.look();
    expect(rig.node.replica.at.hash).to.equal(honest.hash);
    expect(rig.ofKind("fraud_proven").map(({ number }) => number)).to.deep.equal([
      lie.batch.number,
      again.batch.number,
    ]);
  });

  it("withdraws the reward for a second fraud proof even if it sees the batch rolled back before that proof's receipt arrives", async () => {
    const scene = await openScene();
    const { fixture, layer2, draft, body } = scene;
    const { rollup, sequencer } = fixture;
    const lie = await layer2.post(Layer2.lie(await draft([body()]), 0));
    const rig = await expectCaught(scene, lie, 0);
    layer2.forgetFrom(lie);

    await rollup.connect(sequencer).payBond({ value: PARAMS.bond });
    const again = await layer2.post(Layer2.lie(await draft([body()]), 0));
    // The head is again the one at which the first reward was withdrawn. Blocks arrive while the sender waits for
    // receipts.
    rig.txManager.meanwhile = async () => {
      await mine(2);
      await rig.node.step(rig.signal);
    };
    await rig.settle();
    expect(await rollup.isProvenInvalid(again.hash)).to.equal(true);
    expect(rig.ofKind("reward_withdrawn").map(({ amount }) => amount)).to.deep.equal([
      PARAMS.bond / 2n,
      PARAMS.bond / 2n,
    ]);
    expect(await rollup.owed(rig.txManager.address, ZeroAddress)).to.equal(0n);
  });

  it("re-executes a forced transaction even if the RPC endpoint no longer has its event log [FOLLOWER-1]", async () => {
    const { fixture, layer2, draft } = await openScene();
    const transaction = encodeTransaction(withdraw(ALICE.balance, 1n));
    await layer2.force(fixture.stranger, transaction);
    const posted = await layer2.post(await draft([bodyOf(layer2, 1)]));
    const rig = await ChallengerRig.start(fixture);
    // The vault's entries came by a contract's call: their logs were read in time.
    await rig.node.step(rig.signal);
    const late = await ChallengerRig.start(fixture, rig.store);
    await rig.store.rollup.dropEntry({ chainId: 31_337n, rollup: await fixture.rollup.getAddress() }, 3n);
    late.reader.forgetsLogs = true;
    await late.node.step(late.signal);
    expect(late.node.replica.at.hash).to.equal(posted.hash);
  });

  it("freezes the rollup once no batch has been posted for the delay after which anyone may post, plus a challenge period", async () => {
    const { fixture, layer2 } = await openScene();
    const { rollup } = fixture;
    const rig = await ChallengerRig.start(fixture);
    await time.increase(PARAMS.openSeconds + PARAMS.challengeSeconds - 60n);
    await rig.look();
    expect((await rollup.head()).frozen).to.equal(false);
    await time.increase(60n);
    await rig.look();
    await rig.look();
    const { frozen, number } = await rollup.head();
    expect([frozen, number]).to.deep.equal([true, layer2.latest.batch.number]);
    expect(rig.ofKind("freeze_sent").map((event) => event.number)).to.deep.equal([number]);
    expect(rig.ofKind("frozen").map((event) => event.number)).to.deep.equal([number]);
  });
});
