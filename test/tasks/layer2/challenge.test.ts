import { mock } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { ethers } from "hardhat";
import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroAddress, getAddress } from "ethers";
import { TransactionRepository } from "../../../relayer/store/repositories/transactionRepository";
import type { Challenged } from "../../../tasks/layer2/contract/challenge";
import { Layer2, bodyOf, commitmentOf } from "../../support/layer2/rollup";
import { parts } from "../../support/scenes/deployment";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { postedLayer2 } from "./postedLayer2";
import { recordingSay, errorMessageOf, run } from "../support";

const PROVER = "7";
const PAYOUT = getAddress("0x00000000000000000000000000000000000ca5e7");
const BURNED = "0x000000000000000000000000000000000000dEaD";

/** The chain's snapshot does not cover layer 2's ledger. */
async function loadPosted() {
  const fixture = await loadFixture(postedLayer2);
  return { ...fixture, layer2: await fixture.layer2.copy() };
}

/** Leaves the prover with the reward of a fraud proof, which it has not withdrawn. */
async function loadRewarded() {
  const fixture = await loadPosted();
  const { rollup, layer2 } = fixture;
  const prover = await ethers.provider.getSigner(Number(PROVER));
  const lie = await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
  await rollup.connect(prover).commitProof(commitmentOf(lie, 0, prover.address));
  await ethers.provider.send("evm_mine", []);
  await rollup.connect(prover).proveFraud(layer2.proofOf(lie, 0, prover.address));
  return fixture;
}

describe("layer2:challenge", () => {
  let endpoint: InProcessEndpoint;
  before(async () => {
    endpoint = await startInProcessEndpoint();
  });
  after(() => endpoint.stop());

  const challenge = (file: string, args: Readonly<Record<string, unknown>> = {}): Promise<Challenged> =>
    run<Challenged>(file, "layer2:challenge", { from: PROVER, rpcUrls: endpoint.url, ...args });

  it("reports that all batches are valid, and sends no transaction", async () => {
    const { file, rollup } = await loadPosted();
    const [, , , , , , , prover] = await ethers.getSigners();
    const nonce = await prover!.getNonce();
    const nothing = { validUpTo: 2n, found: undefined, isProven: false, reward: 0n };
    expect(await challenge(file)).to.deep.equal(nothing);
    expect(await challenge(file, { batch: "2", dryRun: true })).to.deep.include({ ...nothing, laterSteps: [] });
    expect(await prover!.getNonce()).to.equal(nonce);
    expect((await rollup.head()).number).to.equal(2n);
  });

  it("proves an invalid batch, receives half of the sequencer bond, and rolls back the batches built on it", async () => {
    const { file, rollup, layer2 } = await loadPosted();
    const { sequencer } = await parts();
    const lie = await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0), bodyOf(layer2, 0)]), 1));
    await layer2.post(await layer2.draft([bodyOf(layer2, 0)]));
    const half = (await rollup.BOND()) / 2n;
    const burned = await ethers.provider.getBalance(BURNED);
    const { found, lines, ...rest } = await recordingSay(() => challenge(file, { to: PAYOUT, quiet: false }));
    expect(found).to.deep.equal({ number: 3n, hash: lie.hash, segment: 1 });
    expect(rest).to.deep.equal({ validUpTo: 2n, isProven: true, reward: half });
    expect(await rollup.isProvenInvalid(lie.hash)).to.equal(true);
    expect((await rollup.head()).number).to.equal(2n);
    expect((await rollup.posterOf(sequencer)).bond).to.equal(0n);
    expect(await ethers.provider.getBalance(PAYOUT)).to.equal(half);
    expect((await ethers.provider.getBalance(BURNED)) - burned).to.equal(half);
    const told = lines.join("\n");
    expect(told).to.contain("Batch 3 is INVALID: its segment 1 of 0 to 1").and.contain(lie.hash);
    expect(told)
      .to.contain(`${await sequencer.getAddress()} has lost its bond`)
      .and.contain(`BNB to ${PAYOUT}`);

    expect(await challenge(file)).to.deep.equal({ validUpTo: 2n, found: undefined, isProven: false, reward: 0n });
  });

  it("withdraws the reward if the follower sees the rollback before the proof's receipt is stored", async () => {
    const { file, rollup, layer2 } = await loadPosted();
    await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
    const { settleMined } = TransactionRepository.prototype;
    const slowDisk = mock.method(
      TransactionRepository.prototype,
      "settleMined",
      async function (this: TransactionRepository, ...args: Parameters<typeof settleMined>) {
        if (args[0].key.startsWith("rollup:prove")) await delay(2_000);
        return settleMined.apply(this, args);
      },
    );
    const challenged = await challenge(file, { to: PAYOUT }).finally(() => slowDisk.mock.restore());
    expect(challenged).to.include({ isProven: true });
    expect(await ethers.provider.getBalance(PAYOUT)).to.equal((await rollup.BOND()) / 2n);
  });

  it("reports an invalid batch with --dry-run, without sending a transaction or needing an account", async () => {
    const { file, rollup, layer2 } = await loadPosted();
    const lie = await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
    const block = await ethers.provider.getBlockNumber();
    const expected = { number: 3n, hash: lie.hash, segment: 0 };
    const told = await challenge(file, { dryRun: true, from: ethers.ZeroAddress });
    expect(told).to.deep.include({ validUpTo: 2n, found: expected, isProven: false, reward: 0n, dryRun: true });
    expect(told).to.have.property("laterSteps").with.length(3);
    // Below it nothing is false.
    expect(await challenge(file, { batch: "2" })).to.include({ validUpTo: 2n, found: undefined });
    expect(await ethers.provider.getBlockNumber()).to.equal(block);
    expect(await rollup.isProvenInvalid(lie.hash)).to.equal(false);
  });

  it("checks the batches with --dry-run even if the account cannot be opened", async () => {
    const { file } = await loadPosted();
    expect(await challenge(file, { dryRun: true, from: "99" })).to.include({ validUpTo: 2n });
  });

  it("checks the batches with --dry-run even if the earlier reward could not be withdrawn", async () => {
    const { file, rollup } = await loadRewarded();
    await setBalance(await rollup.getAddress(), 0n);
    const { validUpTo, lines } = await recordingSay(() => challenge(file, { dryRun: true, quiet: false }));
    expect(validUpTo).to.equal(2n);
    expect(lines.join("\n")).to.contain("could not be withdrawn");
  });

  it("withdraws an unclaimed reward from an earlier fraud proof", async () => {
    const { file, rollup } = await loadRewarded();
    const [, , , , , , , prover] = await ethers.getSigners();
    const half = (await rollup.BOND()) / 2n;
    expect(await rollup.owed(prover!, ZeroAddress)).to.equal(half);
    const before = await ethers.provider.getBalance(PAYOUT);
    await challenge(file, { to: PAYOUT });
    expect((await ethers.provider.getBalance(PAYOUT)) - before).to.equal(half);
    expect(await rollup.owed(prover!, ZeroAddress)).to.equal(0n);
  });

  it("reports that an invalid batch is already final and can no longer be challenged", async () => {
    const { file, rollup, layer2 } = await loadPosted();
    await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
    const window = await rollup.CHALLENGE_SECONDS();
    await time.increase(window);
    await layer2.post(await layer2.draft([bodyOf(layer2, 0)]));
    expect(await errorMessageOf(challenge(file))).to.contain("Batch 3 is invalid, but it is already final");
    await time.increase(window);
    const nothing = { validUpTo: undefined, found: undefined, isProven: false, reward: 0n };
    expect(await challenge(file)).to.deep.equal(nothing);
    expect(await errorMessageOf(challenge(file, { batch: "4" }))).to.contain("--batch 4 has been final since");
  });

  it("rejects a nonexistent batch, invalid accounts, invalid URLs and a missing deployment file", async () => {
    const { file } = await loadPosted();
    expect(await errorMessageOf(challenge(file, { batch: "3" }))).to.contain(
      "--batch 3: this batch does not exist. The latest is batch 2",
    );
    expect(await errorMessageOf(challenge(file, { batch: "0" }))).to.contain("--batch 0");
    expect(await errorMessageOf(challenge(file, { batch: "one" }))).to.contain("--batch one: not a whole number");
    expect(await errorMessageOf(challenge(file, { from: "99" }))).to.contain("--from 99");
    expect(await errorMessageOf(challenge(file, { to: "0x1" }))).to.contain("--to 0x1: not an address");
    expect(await errorMessageOf(challenge(file, { rpcUrls: "here" }))).to.contain("--rpc-urls here: not a URL");
    expect(await errorMessageOf(challenge(file, { rpcUrls: undefined }))).to.contain("has no RPC URL");
    expect(await errorMessageOf(challenge(file, { node: "ftp://node" }))).to.contain("--node ftp://node: not a URL");
    expect(await errorMessageOf(run(file, "layer2:challenge", { deployment: "nowhere.json" }))).to.contain(
      "nowhere.json",
    );
  });

  it("succeeds if two distinct RPC endpoints respond, and fails with ENDPOINT_UNAVAILABLE if only one does", async () => {
    const { file } = await loadPosted();
    const unavailable = "http://127.0.0.1:1";
    const three = [endpoint.url, unavailable, `${endpoint.url}/another`].join(", ");
    expect(await challenge(file, { rpcUrls: three })).to.include({ validUpTo: 2n, isProven: false });
    const words = await errorMessageOf(challenge(file, { rpcUrls: `${endpoint.url},${unavailable},${endpoint.url}` }));
    expect(words).to.contain("ENDPOINT_UNAVAILABLE");
  });
});
