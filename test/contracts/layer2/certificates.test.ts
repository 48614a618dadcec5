import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { TypedDataEncoder, concat, type Wallet } from "ethers";
import type { CertificateSlashing } from "../../../typechain-types";
import { deploy, deployGateway, proveQuorum, signBits, signDigest } from "../../support/contracts/crosschain";
import {
  DEPOSIT,
  OFFENCE,
  STATUS,
  deployRegistry,
  messagesEvidence,
  register,
} from "../../support/contracts/validators";
import {
  Layer2,
  PARAMS,
  commit,
  deployRollupFrom,
  hashOf,
  loadPlayed,
  postIdle,
  type BatchStruct,
  type Played,
  type PostedBatch,
} from "../../support/layer2/rollup";

/** The segments of a batch without transactions. */
const EMPTY = [Uint8Array.of(0)];

const TYPES = {
  BatchCertificate: [
    { name: "batchHash", type: "bytes32" },
    { name: "number", type: "uint64" },
    { name: "epoch", type: "uint64" },
  ],
};

const digestOf = ({ domain }: Pick<Played, "domain">, batchHash: string, number: bigint, epoch = 1n): string =>
  TypedDataEncoder.hash(domain, TYPES, { batchHash, number, epoch });

describe("Rollup: batch certificates (validators' signatures that a batch is valid)", () => {
  const digest = (played: Played, posted: PostedBatch) => digestOf(played, posted.hash, posted.batch.number);

  it("computes the certificate digest as EIP-712 typed data in the rollup's domain", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, domain } = played;
    const posted = layer2.batches[0]!;
    expect(await rollup.domainSeparator()).to.equal(TypedDataEncoder.hashDomain(domain));
    expect(await rollup.certificateDigest(posted.hash, 1, 1)).to.equal(digest(played, posted));
  });

  it("marks a batch as certified when a validator quorum signs it, without making the batch final", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, wallets, stranger } = played;
    const posted = layer2.batches[0]!;
    const { signers, signatures } = proveQuorum(wallets, digest(played, posted));
    await expect(rollup.connect(stranger).certify(posted.batch, 1, signers, signatures))
      .to.emit(rollup, "BatchCertified")
      .withArgs(1, posted.hash, 1);
    expect(await rollup.isCertified(posted.hash)).to.equal(true);
    await expect(rollup.finalState(posted.batch)).to.be.revertedWithCustomError(rollup, "BatchNotFinal");
  });

  it("requires exactly a quorum of signatures that match the signer bitmap, without duplicates", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, wallets, gateway } = played;
    const posted = layer2.batches[0]!;
    const certify = ({ signers, signatures }: { signers: bigint; signatures: string }) =>
      rollup.certify(posted.batch, 1, signers, signatures);
    const of = (signers: bigint, by: readonly Wallet[] = wallets) => signBits(by, signers, digest(played, posted));
    await expect(certify(of(0b11n)))
      .to.be.revertedWithCustomError(gateway, "SignaturesLength")
      .withArgs(128, 192);
    await expect(certify(of(0b1111n)))
      .to.be.revertedWithCustomError(gateway, "SignaturesLength")
      .withArgs(256, 192);
    await expect(certify({ ...of(0b111n), signers: 0b11n }))
      .to.be.revertedWithCustomError(gateway, "WrongSignatureCount")
      .withArgs(2, 3);
    await expect(certify({ ...of(0b111n), signers: 0b1111n }))
      .to.be.revertedWithCustomError(gateway, "WrongSignatureCount")
      .withArgs(4, 3);
    await expect(certify({ ...of(0b111n), signers: 0b10111n }))
      .to.be.revertedWithCustomError(gateway, "SignerBitOutOfRange")
      .withArgs(0b10111n, 4);
    const twice = concat([0, 0, 1].map((i) => signDigest(wallets[i]!, digest(played, posted))));
    await expect(certify({ signers: 0b111n, signatures: twice }))
      .to.be.revertedWithCustomError(gateway, "InvalidSignature")
      .withArgs(1, wallets[0]!.address, wallets[1]!.address);
    await expect(certify(of(0b1011n))).to.emit(rollup, "BatchCertified");
  });

  it("accepts a certificate signed by four of five validators (two thirds, rounded up)", async () => {
    const { rollup, wallets, domain, posted, epoch } = await loadFixture(deployCertified);
    const { signers, signatures } = signBits(wallets, 0b11110n, digestOf({ domain }, posted.hash, 1n, epoch));
    await expect(rollup.certify(posted.batch, epoch, signers, signatures)).to.emit(rollup, "BatchCertified");
  });

  it("reverts with EpochNotAccountable if the signer set has a slashed key, even one that did not sign [VAL-16]", async () => {
    const { rollup, registry, statementSlashing, wallets, domain, posted } = await loadFixture(deployCertified);
    const remaining = wallets.slice(0, 4);
    const certify = (epoch: bigint, set: readonly Wallet[]) => {
      const { signers, signatures } = proveQuorum(set, digestOf({ domain }, posted.hash, 1n, epoch));
      return rollup.certify(posted.batch, epoch, signers, signatures);
    };
    await statementSlashing.proveMessages(...messagesEvidence(wallets[4]!));
    await expect(certify(1n, wallets)).to.be.revertedWithCustomError(rollup, "EpochNotAccountable").withArgs(1);
    await registry.publishEpoch();
    await expect(certify(1n, wallets)).to.be.revertedWithCustomError(rollup, "EpochNotAccountable").withArgs(1);
    await expect(certify(2n, remaining)).to.emit(rollup, "BatchCertified");
  });

  it("reverts with EpochNotAccountable if the gateway has no validator registry [VAL-16]", async () => {
    const fixture = await deployRollupFrom(await ethers.getSigners(), PARAMS, undefined, await deployGateway());
    const { rollup, wallets } = fixture;
    const posted = await new Layer2(fixture).run(EMPTY);
    const { signers, signatures } = proveQuorum(wallets, digestOf(fixture, posted.hash, 1n));
    await expect(rollup.certify(posted.batch, 1, signers, signatures))
      .to.be.revertedWithCustomError(rollup, "EpochNotAccountable")
      .withArgs(1);
  });

  it("reverts with InvalidSignature if the signatures are for another batch hash, batch number or epoch", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, wallets, gateway } = played;
    const posted = layer2.batches[0]!;
    const other = await layer2.run(EMPTY);
    for (const wrong of [
      digestOf(played, other.hash, 1n),
      digestOf(played, posted.hash, 2n),
      digestOf(played, posted.hash, 1n, 2n),
    ]) {
      const { signers, signatures } = proveQuorum(wallets, wrong);
      await expect(rollup.certify(posted.batch, 1, signers, signatures)).to.be.revertedWithCustomError(
        gateway,
        "InvalidSignature",
      );
    }
  });

  it("reverts with CertificateFromOldEpoch for an unknown or expired epoch, and with NotCanonical for an unposted batch", async () => {
    const played = await loadPlayed();
    const { rollup, layer2, wallets, gateway } = played;
    const posted = layer2.batches[0]!;
    const { signers, signatures } = proveQuorum(wallets, digest(played, posted));
    await expect(rollup.certify(posted.batch, 2, signers, signatures))
      .to.be.revertedWithCustomError(rollup, "CertificateFromOldEpoch")
      .withArgs(2, 0);
    const changed = { ...posted.batch, segments: 2 };
    await expect(rollup.certify(changed, 1, signers, signatures)).to.be.revertedWithCustomError(rollup, "NotCanonical");
    const validUntil = await gateway.epochValidUntil(1);
    await time.setNextBlockTimestamp(validUntil);
    await expect(rollup.certify(posted.batch, 1, signers, signatures)).to.emit(rollup, "BatchCertified");
    await time.setNextBlockTimestamp(validUntil + 1n);
    await expect(rollup.certify(posted.batch, 1, signers, signatures))
      .to.be.revertedWithCustomError(rollup, "CertificateFromOldEpoch")
      .withArgs(1, validUntil);
  });
});

/**
 * A rollup whose certifiers have deposits, with two batches. The first member has signed a certificate of the false
 * one.
 */
async function deployCertified() {
  const registered = await deployRegistry({ slashers: false });
  const { manager, gateway, registry, members } = registered;
  for (const member of members) await register(registry, member);
  await registry.publishEpoch();
  const wallets = members.map(({ key }) => key).sort((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1));
  const fixture = await deployRollupFrom(await ethers.getSigners(), PARAMS, undefined, { manager, gateway, wallets });
  const slashing = await deploy<CertificateSlashing>("CertificateSlashing", [
    await registry.getAddress(),
    await fixture.rollup.getAddress(),
  ]);
  const statementSlashing = registered.slashing;
  await registry.setSlashers(statementSlashing, slashing);
  const layer2 = new Layer2(fixture);
  const posted = await layer2.post(Layer2.lie(await layer2.draft(EMPTY), 0));
  const above = await layer2.run(EMPTY);
  const epoch = await registry.latestEpoch();
  return { ...registered, ...fixture, registry, members, slashing, statementSlashing, layer2, posted, above, epoch };
}

type Signed = Pick<PostedBatch, "hash" | "batch">;
type Certified = Awaited<ReturnType<typeof deployCertified>>;

/** Loads the fixture and copies layer 2, which the chain's snapshot does not include. */
async function loadCertified(): Promise<Certified> {
  const fixture = await loadFixture(deployCertified);
  return { ...fixture, layer2: await fixture.layer2.copy() };
}

describe("CertificateSlashing", () => {
  async function prove(fixture: Certified, posted = fixture.posted) {
    const { rollup, layer2, prover } = fixture;
    await commit(fixture, posted, 0);
    await rollup.proveFraud(layer2.proofOf(posted, 0, await prover.getAddress()));
  }

  /** Lets the sequencer post again after `posted` was rolled back. */
  async function resume({ rollup, layer2, sequencer }: Certified, posted: PostedBatch) {
    layer2.forgetFrom(posted);
    await rollup.connect(sequencer).payBond({ value: PARAMS.bond });
  }

  it("slashes each validator that certified an invalid batch exactly once, and only after the fraud proof", async () => {
    const fixture = await loadFixture(deployCertified);
    const { registry, slashing, posted, members, epoch, stranger } = fixture;
    const signed = members.map(({ key, address }) => {
      const digest = digestOf(fixture, posted.hash, 1n, epoch);
      const signature = signDigest(key, digest);
      const call = () => slashing.connect(stranger).proveInvalidCertificate(posted.hash, 1, epoch, signature);
      return { key, address, call, evidence: ethers.keccak256(concat([digest, ethers.ZeroHash])) };
    });
    for (const { call } of signed) {
      await expect(call()).to.be.revertedWithCustomError(slashing, "BatchNotProvenInvalid").withArgs(posted.hash);
    }
    await prove(fixture);
    for (const { key, address, call, evidence } of signed) {
      await expect(call())
        .to.emit(registry, "OperatorSlashed")
        .withArgs(address, key.address, OFFENCE.invalidCertificate, evidence, DEPOSIT);
      expect((await registry.operatorOf(address)).status).to.equal(STATUS.slashed);
      await expect(call()).to.be.revertedWithCustomError(registry, "NotSlashable").withArgs(address, STATUS.slashed);
    }
  });

  /** Submits the signature of one member for a batch. */
  function report(fixture: Certified, { hash, batch }: Signed, member = 0) {
    const { slashing, members, epoch } = fixture;
    const signature = signDigest(members[member]!.key, digestOf(fixture, hash, batch.number, epoch));
    return slashing.proveInvalidCertificate(hash, batch.number, epoch, signature);
  }
  const expectSlashed = (fixture: Certified, posted: Signed, member: number) =>
    expect(report(fixture, posted, member)).to.emit(fixture.registry, "OperatorSlashed");
  const expectSpared = (fixture: Certified, posted: Signed) =>
    expect(report(fixture, posted, 4))
      .to.be.revertedWithCustomError(fixture.slashing, "BatchNotProvenInvalid")
      .withArgs(posted.hash);

  it("slashes a validator that certified any descendant of an invalid batch, after the fraud proof [ROLLUP-13]", async () => {
    const fixture = await loadCertified();
    const { layer2, above } = fixture;
    const descendants = [above, await layer2.run(EMPTY), await layer2.run(EMPTY)];
    for (const posted of descendants) await expectSpared(fixture, posted);
    await prove(fixture);
    for (const [member, posted] of descendants.entries()) await expectSlashed(fixture, posted, member);
  });

  it("slashes the signers of rolled-back batches, but not of valid batches that reuse their numbers [ROLLUP-13]", async () => {
    const fixture = await loadCertified();
    const { layer2, posted, above } = fixture;
    await prove(fixture);
    await resume(fixture, posted);
    for (const valid of [await layer2.run(EMPTY), await layer2.run(EMPTY)]) await expectSpared(fixture, valid);
    await expectSlashed(fixture, posted, 0);
    await expectSlashed(fixture, above, 1);
  });

  it("slashes a batch's signers only once that batch is rolled back, if two invalid batches are proven one after the other [ROLLUP-13]", async () => {
    const fixture = await loadCertified();
    const { layer2, above } = fixture;
    const second = await layer2.post(Layer2.lie(await layer2.draft(EMPTY), 0));
    const last = await layer2.run(EMPTY);
    await prove(fixture, second);
    await expectSlashed(fixture, last, 0);
    await expectSpared(fixture, above);
    await prove(fixture);
    await expectSlashed(fixture, above, 1);
    await expectSlashed(fixture, last, 2);
  });

  it("slashes a validator that certified a batch that was never posted, whatever its parent [ROLLUP-13]", async () => {
    const fixture = await loadCertified();
    const { beginning, posted, above } = fixture;
    const invent = (change: Partial<BatchStruct>) => {
      const batch = { ...above.batch, ...change };
      return { batch, hash: hashOf(batch) };
    };
    await expectSlashed(fixture, invent({ number: 3n, parent: above.hash }), 0);
    await expectSlashed(fixture, invent({ number: 1n, parent: hashOf(beginning) }), 1);
    await prove(fixture);
    await expectSlashed(fixture, invent({ parent: posted.hash, time: 1n }), 2);
  });

  it("does not slash the signers of valid batches that the rollup's freeze discarded, but still slashes those of invalid batches [ROLLUP-13]", async () => {
    const fixture = await loadCertified();
    const { rollup, layer2, posted, above } = fixture;
    const third = await layer2.run(EMPTY);
    const fourth = await layer2.run(EMPTY);
    await prove(fixture);
    await resume(fixture, posted);
    const final = await layer2.run(EMPTY);
    // A batch must consume only 128 overdue entries, so one more keeps the queue unserved until the freeze.
    for (let i = 0; i <= 128; i++) await layer2.deposit(0, 1n);
    const overdue = (await layer2.now()) + PARAMS.openSeconds + PARAMS.challengeSeconds;
    const discarded = await postIdle(fixture, final, overdue, 128n);
    await rollup.freeze(final.batch, discarded.batch);
    expect(await rollup.batchHashOf(discarded.batch.number)).to.equal(ethers.ZeroHash);
    for (const valid of [final, discarded]) await expectSpared(fixture, valid);
    for (const [member, stale] of [posted, above, third, fourth].entries()) await expectSlashed(fixture, stale, member);
  });

  it("slashes the signers of an invalid batch's descendants when the fraud proof also freezes the rollup [ROLLUP-13]", async () => {
    const fixture = await loadCertified();
    const { rollup, layer2, posted } = fixture;
    await prove(fixture);
    await resume(fixture, posted);
    const valid = await layer2.run(EMPTY);
    await time.increase(PARAMS.openSeconds + PARAMS.challengeSeconds);
    const invalid = await layer2.post(Layer2.lie(await layer2.draft(EMPTY), 0));
    const descendant = await layer2.run(EMPTY);
    await prove(fixture, invalid);
    expect((await rollup.head()).frozen).to.equal(true);
    await expectSpared(fixture, valid);
    await expectSlashed(fixture, descendant, 0);
  });

  it("reverts if the signature is malformed, or its signer is unregistered or not in the epoch's signer set", async () => {
    const fixture = await loadFixture(deployCertified);
    const { slashing, posted, members, others, epoch, registry } = fixture;
    await prove(fixture);
    const errors = await ethers.getContractAt("ISlashing", slashing);
    const signature = signDigest(members[0]!.key, digestOf(fixture, posted.hash, 1n, epoch));
    await expect(slashing.proveInvalidCertificate(posted.hash, 1, epoch, signature.slice(0, -2)))
      .to.be.revertedWithCustomError(errors, "MalformedSignature")
      .withArgs(0);
    const nobody = others[0]!.key;
    const foreign = signDigest(nobody, digestOf(fixture, posted.hash, 1n, epoch));
    await expect(slashing.proveInvalidCertificate(posted.hash, 1, epoch, foreign))
      .to.be.revertedWithCustomError(errors, "UnknownSigner")
      .withArgs(nobody.address);
    await register(registry, others[0]!);
    await expect(slashing.proveInvalidCertificate(posted.hash, 1, epoch, foreign))
      .to.be.revertedWithCustomError(errors, "NotInEpoch")
      .withArgs(nobody.address, epoch);
    const later = signDigest(members[0]!.key, digestOf(fixture, posted.hash, 1n, epoch + 1n));
    await expect(slashing.proveInvalidCertificate(posted.hash, 1, epoch + 1n, later))
      .to.be.revertedWithCustomError(errors, "NotInEpoch")
      .withArgs(members[0]!.key.address, epoch + 1n);
    // After any change the signature recovers to an unregistered key.
    await expect(slashing.proveInvalidCertificate(posted.hash, 2, epoch, signature)).to.be.revertedWithCustomError(
      errors,
      "UnknownSigner",
    );
    expect((await registry.operatorOf(members[0]!.address)).status).to.equal(STATUS.active);
  });
});
