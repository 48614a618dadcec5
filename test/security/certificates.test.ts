import { loadFixture, mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify, parseEther } from "ethers";
import { encodeLeaf, type Leaf } from "../../protocol/layer2/ledger/leaves";
import { proveQuorum, signDigest } from "../support/contracts/crosschain";
import { STATUS } from "../support/contracts/validators";
import { player } from "../support/layer2/ledger";
import { Layer2, commitmentOf, type PostedBatch } from "../support/layer2/rollup";
import { rootOfPath } from "../support/layer2/vault";
import { fundedAccount, loadMainnet } from "../support/scenes/mainnet";
import { bondedLayer2 } from "../tasks/layer2/postedLayer2";
import { run } from "../tasks/support";

const EMPTY = [Uint8Array.of(0)];
const THIEF = player(0).address;
const FORGED_EXIT: Leaf = {
  kind: "Exit",
  owner: THIEF,
  receiver: THIEF,
  asset: 0,
  amount: parseEther("10000"),
  fee: 1n,
  account: 1,
  nonce: 0n,
  fillDeadline: 2n ** 40n,
};

/**
 * The sequencer invents a withdrawal of 10,000 BNB in batch 2, and posts empty batches on top of it. Four of the five
 * validators certify only the last of them. A challenger then proves batch 2 invalid.
 */
async function certifiedForgery() {
  const mainnet = await loadMainnet();
  const { rollup } = mainnet.deployment.rollup!;
  const layer2 = await bondedLayer2(mainnet, await fundedAccount("sequencer"));
  const { ledger } = layer2;
  const valid = await layer2.run(EMPTY);
  const draft = await layer2.draft(EMPTY);
  const index = ledger.append(FORGED_EXIT);
  ledger.commit(ledger.queue);
  const invalid = await layer2.post(Layer2.lie(draft, 0, () => ledger.state()));
  const descendants: PostedBatch[] = [];
  while (descendants.length < 8) descendants.push(await layer2.run(EMPTY));

  const epoch = await mainnet.deployment.gateway.currentEpoch();
  const digestOf = ({ hash, batch }: PostedBatch) => rollup.certificateDigest(hash, batch.number, epoch);
  const keys = mainnet.attesters.toSorted((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1));
  const last = descendants.at(-1)!;
  const { signers, signatures } = proveQuorum(keys, await digestOf(last));
  const { hash: transaction } = await rollup.certify(last.batch, epoch, signers, signatures);
  const siblings = ledger.prove(index).map((hash) => hexlify(hash));
  expect(rootOfPath({ index, leaf: hexlify(encodeLeaf(FORGED_EXIT)), siblings })).to.equal(last.batch.state.root);

  const { address: challenger } = await fundedAccount("challenger");
  await rollup.commitProof(commitmentOf(invalid, 0, challenger));
  await mine();
  // The challenger uses almost the whole challenge window.
  await time.setNextBlockTimestamp(invalid.batch.postedAt + (await rollup.CHALLENGE_SECONDS()) - 1n);
  await rollup.proveFraud(layer2.proofOf(invalid, 0, challenger));
  return { ...mainnet, keys, epoch, digestOf, valid, descendants, transaction };
}

describe("CertificateSlashing with mainnet parameters", () => {
  it("slashes validators that certified a descendant of a batch with a forged withdrawal, but not that batch itself [ROLLUP-13]", async () => {
    const { deployment, file, keys, transaction } = await loadFixture(certifiedForgery);
    const registry = deployment.validatorRegistry!;
    await run(file, "validator:slash", { transaction });
    const slashed = await registry.queryFilter(registry.filters.OperatorSlashed());
    const expected = keys.slice(0, 4).map(({ address }) => [address, parseEther("100")]);
    expect(slashed.map(({ args }) => [args.signer, args.amount])).to.deep.equal(expected);
    const { operator } = await registry.keyOf(keys[4]!);
    expect((await registry.operatorOf(operator)).status).to.equal(STATUS.active);
  });

  it("costs the same gas to prove however many batches an attacker builds on the invalid one [ROLLUP-13] [gas]", async () => {
    const { deployment, keys, epoch, digestOf, descendants } = await loadFixture(certifiedForgery);
    const { proveInvalidCertificate } = deployment.rollup!.certificateSlashing;
    const gasOf = async (posted: PostedBatch) => {
      const signature = signDigest(keys[0]!, await digestOf(posted));
      return proveInvalidCertificate.estimateGas(posted.hash, posted.batch.number, epoch, signature);
    };
    // Only the price of the calldata's zero bytes differs.
    expect(await gasOf(descendants.at(-1)!)).to.be.closeTo(await gasOf(descendants[0]!), 1_000);
  });

  it("reverts with BatchNotProvenInvalid for a validator that certified the last valid batch before the forgery [ROLLUP-13]", async () => {
    const { deployment, keys, epoch, digestOf, valid } = await loadFixture(certifiedForgery);
    const { certificateSlashing } = deployment.rollup!;
    const signature = signDigest(keys[4]!, await digestOf(valid));
    await expect(
      certificateSlashing.proveInvalidCertificate(valid.hash, valid.batch.number, epoch, signature),
    ).to.be.revertedWithCustomError(certificateSlashing, "BatchNotProvenInvalid");
  });
});
