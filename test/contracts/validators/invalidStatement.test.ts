import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroHash, concat, keccak256, type Wallet } from "ethers";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import {
  encodeResult,
  extend,
  messageSeed,
  resultLeaf,
  resultSeed,
  type ResultRecord,
} from "../../../protocol/crosschain/hashChain";
import {
  headerDigest,
  rotationDigest,
  type Header,
  type Rotation,
  type Target,
} from "../../../protocol/crosschain/header";
import { DEFAULT_GAS_LIMIT, messageLeaf } from "../../../protocol/crosschain/message";
import { REMOTE_CHAIN, RemoteChain, sendBurst, signerWallets } from "../../support/contracts/crosschain";
import {
  DAY,
  DEPOSIT,
  INTERVAL,
  LANE,
  OFFENCE,
  STATUS,
  claim,
  deployPublished,
  deployRegistered,
  hash,
  highS,
  register,
  signedHeader,
  signedRotation,
  type RegistryFixture,
} from "../../support/contracts/validators";

const NOBODY = "0x1111111111111111111111111111111111111111";
const PAYOUT = "0x000000000000000000000000000000000000dEaD";
const FALSE = hash("f0");
const stranger = signerWallets(1, "stranger")[0]!;
const evidenceOf = (digest: string): string => keccak256(concat([digest, ZeroHash]));

/** Model of the home gateway's lane to the remote chain, with all of its past states. */
class History {
  readonly leaves: string[] = [];
  readonly accs: string[];
  readonly records: ResultRecord[] = [];
  readonly resAccs: string[];

  constructor(
    readonly fixture: RegistryFixture,
    readonly remote: RemoteChain,
  ) {
    this.accs = [messageSeed(remote.outbound)];
    this.resAccs = [resultSeed(remote.inbound)];
  }

  get sent(): bigint {
    return BigInt(this.leaves.length);
  }

  get received(): bigint {
    return this.records.at(-1)?.last ?? 0n;
  }

  async send(count: number): Promise<void> {
    const { gateway } = this.fixture;
    const account = await sendBurst(gateway, count);
    for (let index = 0; index < count; index++) {
      const leaf = messageLeaf({
        seq: this.sent + 1n,
        sender: account,
        recipient: account,
        gasLimit: DEFAULT_GAS_LIMIT,
        deadline: 0n,
        reclaimable: false,
        payload: "0x",
      });
      this.leaves.push(leaf);
      this.accs.push(extend(this.accs.at(-1)!, leaf));
    }
    expect((await gateway.laneState(REMOTE_CHAIN)).outAcc).to.equal(this.accs.at(-1));
  }

  /** Delivers the next `count` messages of the remote chain, which all fail. */
  async receive(count: bigint): Promise<void> {
    const { gateway, members } = this.fixture;
    const first = this.received + 1n;
    const last = first + count - 1n;
    while (BigInt(this.remote.messages.length) < last) this.remote.send({ recipient: NOBODY, reclaimable: true });
    const keys = members.map(({ key }) => key);
    const delivery = this.remote.delivery(keys, { from: first });
    await gateway.deliver(encodeDelivery(delivery), { gasLimit: 59_000_000n });
    const record = { first, last, failures: (1n << count) - 1n, payout: PAYOUT };
    this.records.push(record);
    this.resAccs.push(extend(this.resAccs.at(-1)!, resultLeaf(record)));
    expect((await gateway.laneState(REMOTE_CHAIN)).resAcc).to.equal(this.resAccs.at(-1));
  }

  /** A header of the current state, as an honest relayer signs it. */
  header(change: Partial<Header> = {}): Header {
    return {
      source: this.fixture.home.chainId,
      sourceBlock: 400n,
      epoch: 1n,
      toSeq: this.sent,
      acc: this.accs.at(-1)!,
      ackSeq: this.received,
      resAcc: this.resAccs.at(-1)!,
      ...change,
    };
  }

  /** Evidence of the outbox at `toSeq`, for the current length of the lane. */
  head(toSeq: bigint) {
    const end = Math.min((Math.floor(Number(toSeq) / 256) + 1) * 256, this.leaves.length);
    return { acc: this.accs[Number(toSeq)] ?? ZeroHash, leavesAfter: concat(this.leaves.slice(Number(toSeq), end)) };
  }

  /** Evidence of the inbox at `ackSeq`, up to its current end or the next checkpoint. */
  result(ackSeq: bigint, byCheckpoint = false) {
    const index = this.records.findIndex(({ last }) => last > ackSeq);
    if (index === -1) return { resAcc: ZeroHash, next: "0x", leavesAfter: "0x", checkpoint: 0n };
    const checkpoint = byCheckpoint ? ackSeq / 256n + 1n : 0n;
    const end = byCheckpoint
      ? this.records.findIndex(({ last }) => last / 256n >= checkpoint) + 1
      : this.records.length;
    return {
      resAcc: this.resAccs[index]!,
      next: encodeResult(this.records[index]!),
      leavesAfter: concat(this.records.slice(index + 1, end).map(resultLeaf)),
      checkpoint,
    };
  }
}

const historyOf = (fixture: RegistryFixture): History => new History(fixture, new RemoteChain(fixture.home));

async function withHistory(): Promise<RegistryFixture & { readonly history: History }> {
  const fixture = await loadFixture(deployPublished);
  const history = historyOf(fixture);
  await history.send(300);
  for (const count of [3n, 1n, 250n, 10n, 2n, 256n, 1n, 5n]) await history.receive(count);
  return { ...fixture, history };
}

describe("Slashing.proveInvalidHead (proof that a validator signed a wrong hash of a lane's messages)", () => {
  it("reverts with NotOfThisChain if the lane header has another source chain", async () => {
    const { slashing, members, history, home } = await loadFixture(withHistory);
    const statement = signedHeader(members[0]!.key, history.header({ source: 97n, acc: FALSE }));
    await expect(slashing.proveInvalidHead(LANE, statement, history.head(300n)))
      .to.be.revertedWithCustomError(slashing, "NotOfThisChain")
      .withArgs(97, home.chainId);
  });

  it("reverts with UnknownTarget or UnknownLane if the header was signed for a gateway that has no lane from this chain", async () => {
    const { slashing, gateway, members, history } = await loadFixture(withHistory);
    const key = members[0]!.key;
    const header = history.header({ acc: FALSE, toSeq: 1_000n });
    for (const target of [
      { ...LANE, gateway: stranger.address },
      { ...LANE, chainId: REMOTE_CHAIN + (1n << 64n) },
    ]) {
      await expect(slashing.proveInvalidHead(target, signedHeader(key, header, target), history.head(300n)))
        .to.be.revertedWithCustomError(slashing, "UnknownTarget")
        .withArgs(target.chainId, target.gateway);
    }
    const nowhere = { ...LANE, chainId: (1n << 64n) - 1n };
    await expect(
      slashing.proveInvalidHead(nowhere, signedHeader(key, header, nowhere), history.head(300n)),
    ).to.be.revertedWithCustomError(gateway, "UnknownLane");
  });

  it("reverts with LeavesLength or NotTheChain if the supplied message hashes do not reproduce the lane's hash chain", async () => {
    const { slashing, members, history } = await loadFixture(withHistory);
    const statement = signedHeader(members[0]!.key, history.header({ toSeq: 200n, acc: FALSE }));
    const evidence = history.head(200n);
    const cut = { ...evidence, leavesAfter: evidence.leavesAfter.slice(0, -64) };
    const more = { ...evidence, leavesAfter: concat([evidence.leavesAfter, ZeroHash]) };
    for (const wrong of [cut, more]) {
      await expect(slashing.proveInvalidHead(LANE, statement, wrong))
        .to.be.revertedWithCustomError(slashing, "LeavesLength")
        .withArgs((wrong.leavesAfter.length - 2) / 2, 56 * 32);
    }
    for (const wrong of [
      { ...evidence, acc: history.accs[199]! },
      { ...evidence, leavesAfter: concat([ZeroHash, `0x${evidence.leavesAfter.slice(66)}`]) },
    ]) {
      await expect(slashing.proveInvalidHead(LANE, statement, wrong)).to.be.revertedWithCustomError(
        slashing,
        "NotTheChain",
      );
    }
  });

  it("reverts if the signing key is unregistered or not in the header's epoch, or if the signature is malformed", async () => {
    const { slashing, members, history } = await loadFixture(withHistory);
    const prove = (key: Wallet, header: Header, change = (signature: string): string => signature) => {
      const statement = signedHeader(key, header);
      return slashing.proveInvalidHead(
        LANE,
        { ...statement, signature: change(statement.signature) },
        history.head(header.toSeq),
      );
    };
    const header = history.header({ acc: FALSE });
    await expect(prove(stranger, header))
      .to.be.revertedWithCustomError(slashing, "UnknownSigner")
      .withArgs(stranger.address);
    for (const epoch of [0n, 2n]) {
      await expect(prove(members[0]!.key, { ...header, epoch }))
        .to.be.revertedWithCustomError(slashing, "NotInEpoch")
        .withArgs(members[0]!.key.address, epoch);
    }
    await expect(prove(members[0]!.key, header, highS))
      .to.be.revertedWithCustomError(slashing, "MalformedSignature")
      .withArgs(0);
  });

  for (const toSeq of [0n, 1n, 255n, 256n, 257n, 299n, 300n]) {
    it(`slashes for a wrong hash of the first ${toSeq} of 300 messages but not for the correct hash, even after 300 more are sent`, async () => {
      const { slashing, members, history } = await loadFixture(withHistory);
      const own = historyOf(history.fixture);
      own.leaves.push(...history.leaves);
      own.accs.push(...history.accs.slice(1));
      const key = members[0]!.key;
      const honest = signedHeader(key, history.header({ toSeq, acc: history.accs[Number(toSeq)]! }));
      const lying = signedHeader(key, history.header({ toSeq, acc: history.accs[Number(toSeq) - 1] ?? FALSE }));
      for (const more of [0, 300]) {
        if (more > 0) await own.send(more);
        await expect(slashing.proveInvalidHead(LANE, honest, own.head(toSeq)))
          .to.be.revertedWithCustomError(slashing, "StatementIsValid")
          .withArgs(honest.header.acc);
        await slashing.proveInvalidHead.staticCall(LANE, lying, own.head(toSeq));
      }
      await expect(slashing.proveInvalidHead(LANE, lying, own.head(toSeq)))
        .to.emit(history.fixture.registry, "OperatorSlashed")
        .withArgs(
          members[0]!.address,
          key.address,
          OFFENCE.invalidHead,
          evidenceOf(headerDigest(lying.header, LANE)),
          DEPOSIT,
        );
    });
  }

  it("slashes the signer of a lane header that claims more messages than were sent", async () => {
    const { slashing, registry, members, history } = await loadFixture(withHistory);
    const header = history.header({ toSeq: 301n });
    const ahead = signedHeader(members[0]!.key, header);
    const none = { acc: ZeroHash, leavesAfter: "0x" };
    await slashing.proveInvalidHead.staticCall(LANE, ahead, none);
    await expect(slashing.proveInvalidHead(LANE, ahead, none))
      .to.emit(registry, "OperatorSlashed")
      .withArgs(members[0]!.address, members[0]!.key.address, OFFENCE.invalidHead, () => true, DEPOSIT);
    expect((await registry.operatorOf(members[0]!.address)).status).to.equal(STATUS.slashed);
  });

  it("reverts with StatementIsValid if the signed hash matches the messages sent so far, whatever block number the header states", async () => {
    const { slashing, gateway, members, history } = await loadFixture(withHistory);
    const own = historyOf(history.fixture);
    own.leaves.push(...history.leaves);
    own.accs.push(...history.accs.slice(1));
    await own.send(1);
    await gateway.setLimits(REMOTE_CHAIN, { headerInterval: 7, maxGas: 5_000_000, maxBytes: 50_000 });
    for (const sourceBlock of [0n, 3n, 1n << 63n]) {
      const header = history.header({ sourceBlock, toSeq: 301n, acc: own.accs[301]! });
      await expect(
        slashing.proveInvalidHead(LANE, signedHeader(members[0]!.key, header), own.head(301n)),
      ).to.be.revertedWithCustomError(slashing, "StatementIsValid");
    }
  });

  it("slashes for a zero hash on a lane without messages, and reverts with StatementIsValid for the lane's initial hash", async () => {
    const fixture = await loadFixture(deployPublished);
    const { slashing, members } = fixture;
    const history = historyOf(fixture);
    const key = members[0]!.key;
    const honest = signedHeader(key, history.header());
    await expect(slashing.proveInvalidHead(LANE, honest, history.head(0n))).to.be.revertedWithCustomError(
      slashing,
      "StatementIsValid",
    );
    await slashing.proveInvalidHead(LANE, signedHeader(key, history.header({ acc: ZeroHash })), history.head(0n));
  });
});

describe("Slashing.proveInvalidResult (proof that a validator signed a wrong hash of a lane's acknowledgments)", () => {
  // Records: 1–3, 4, 5–254, 255–264, 265–266, 267–522, 523, 524–528; checkpoints after 264 and 522.
  const BOUNDARIES = [0n, 3n, 4n, 254n, 264n, 266n, 522n, 523n];
  const END = 528n;

  it("reverts with NotOfThisChain for a header from another chain, and with UnknownTarget for an unconnected gateway", async () => {
    const { slashing, members, history } = await loadFixture(withHistory);
    const key = members[0]!.key;
    const other = signedHeader(key, history.header({ source: 97n, resAcc: FALSE }));
    await expect(slashing.proveInvalidResult(LANE, other, history.result(END))).to.be.revertedWithCustomError(
      slashing,
      "NotOfThisChain",
    );
    const target = { ...LANE, gateway: stranger.address };
    const elsewhere = signedHeader(key, history.header({ resAcc: FALSE }), target);
    await expect(slashing.proveInvalidResult(target, elsewhere, history.result(END))).to.be.revertedWithCustomError(
      slashing,
      "UnknownTarget",
    );
  });

  it("reverts with WrongRecord or NotTheChain if the supplied acknowledgments do not match the lane's history", async () => {
    const { slashing, members, history } = await loadFixture(withHistory);
    const statement = signedHeader(members[0]!.key, history.header({ ackSeq: 4n, resAcc: FALSE }));
    for (const ackSeq of [0n, 3n]) {
      const { first, last } = history.records.find((record) => record.last > ackSeq)!;
      await expect(slashing.proveInvalidResult(LANE, statement, history.result(ackSeq)))
        .to.be.revertedWithCustomError(slashing, "WrongRecord")
        .withArgs(first, last, 4);
    }
    const earlier = signedHeader(members[0]!.key, history.header({ ackSeq: 3n, resAcc: FALSE }));
    await expect(slashing.proveInvalidResult(LANE, earlier, history.result(4n)))
      .to.be.revertedWithCustomError(slashing, "WrongRecord")
      .withArgs(5, 254, 3);
    const evidence = history.result(4n);
    for (const wrong of [
      { ...evidence, resAcc: history.resAccs[0]! },
      { ...evidence, next: encodeResult({ ...history.records[2]!, failures: 0n }) },
      { ...evidence, leavesAfter: evidence.leavesAfter.slice(0, -64) },
      { ...evidence, checkpoint: 1n },
      { ...evidence, checkpoint: 3n },
    ]) {
      await expect(slashing.proveInvalidResult(LANE, statement, wrong)).to.be.revertedWithCustomError(
        slashing,
        "NotTheChain",
      );
    }
  });

  it("reverts with UnknownSigner for an unregistered key, and with NotInEpoch for a key outside the header's epoch", async () => {
    const { slashing, members, history } = await loadFixture(withHistory);
    const header = history.header({ resAcc: FALSE });
    await expect(
      slashing.proveInvalidResult(LANE, signedHeader(stranger, header), history.result(END)),
    ).to.be.revertedWithCustomError(slashing, "UnknownSigner");
    await expect(
      slashing.proveInvalidResult(LANE, signedHeader(members[0]!.key, { ...header, epoch: 2n }), history.result(END)),
    ).to.be.revertedWithCustomError(slashing, "NotInEpoch");
  });

  for (const [index, ackSeq] of [...BOUNDARIES, END].entries()) {
    it(`slashes for a wrong hash of the acknowledgments of the first ${ackSeq} of 528 messages, but not for the correct hash`, async () => {
      const { slashing, registry, members, history } = await loadFixture(withHistory);
      const key = members[0]!.key;
      const honest = signedHeader(key, history.header({ ackSeq, resAcc: history.resAccs[index]! }));
      const lying = signedHeader(key, history.header({ ackSeq, resAcc: history.resAccs[index - 1] ?? FALSE }));
      // After 522 there is no checkpoint yet.
      for (const byCheckpoint of ackSeq < 522n ? [false, true] : [false]) {
        const evidence = history.result(ackSeq, byCheckpoint);
        await expect(slashing.proveInvalidResult(LANE, honest, evidence))
          .to.be.revertedWithCustomError(slashing, "StatementIsValid")
          .withArgs(honest.header.resAcc);
        await slashing.proveInvalidResult.staticCall(LANE, lying, evidence);
      }
      await expect(slashing.proveInvalidResult(LANE, lying, history.result(ackSeq)))
        .to.emit(registry, "OperatorSlashed")
        .withArgs(
          members[0]!.address,
          key.address,
          OFFENCE.invalidResult,
          evidenceOf(headerDigest(lying.header, LANE)),
          DEPOSIT,
        );
    });
  }

  it("reverts with StatementIsValid for a correct acknowledgment hash after more messages have been delivered", async () => {
    const { slashing, members, history } = await loadFixture(withHistory);
    const own = historyOf(history.fixture);
    own.records.push(...history.records);
    own.resAccs.push(...history.resAccs.slice(1));
    for (const message of history.remote.messages) own.remote.send(message);
    const honest = signedHeader(members[0]!.key, history.header());
    for (const count of [1n, 250n]) {
      await own.receive(count);
      await expect(slashing.proveInvalidResult(LANE, honest, own.result(END))).to.be.revertedWithCustomError(
        slashing,
        "StatementIsValid",
      );
    }
    await expect(slashing.proveInvalidResult(LANE, honest, own.result(END, true))).to.be.revertedWithCustomError(
      slashing,
      "StatementIsValid",
    );
  });

  it("slashes for a lane header that acknowledges only part of a batch of messages delivered together, whatever hash it states", async () => {
    const { slashing, members, history } = await loadFixture(withHistory);
    const key = members[0]!.key;
    for (const ackSeq of [1n, 2n, 5n, 253n, 255n, 263n, 300n, 527n]) {
      const index = history.records.findIndex(({ last }) => last > ackSeq);
      for (const resAcc of [history.resAccs[index]!, history.resAccs[index + 1]!, FALSE]) {
        const statement = signedHeader(key, history.header({ ackSeq, resAcc }));
        await slashing.proveInvalidResult.staticCall(LANE, statement, history.result(ackSeq));
      }
    }
  });

  it("slashes the signer of a lane header that acknowledges more messages than were delivered", async () => {
    const { slashing, registry, members, history } = await loadFixture(withHistory);
    const statement = signedHeader(members[0]!.key, history.header({ ackSeq: END + 1n }));
    await expect(slashing.proveInvalidResult(LANE, statement, history.result(END))).to.emit(
      registry,
      "OperatorSlashed",
    );
  });
});

describe("Slashing.proveInvalidRotation (proof that a validator signed a signer set that the registry did not publish)", () => {
  const recordOf = async ({ registry }: RegistryFixture, epoch: bigint): Promise<Rotation> => {
    const { validUntil, signers } = await registry.epochRecord(epoch);
    return { epoch, validUntil, signers: [...signers] };
  };
  /** Fixture in which the registry has published epoch 2, so that the gateway has shortened epoch 1. */
  const twoEpochs = async (): Promise<RegistryFixture> => {
    const fixture = await loadFixture(deployPublished);
    const member = fixture.members[0]!;
    const key = signerWallets(1, "second")[0]!;
    const { registry } = fixture;
    await registry.connect(member.account).setSigner(key.address, await claim(registry, member.address, key));
    await time.increase(INTERVAL);
    await registry.publishEpoch();
    return fixture;
  };
  const invalidOnes = (record: Rotation): Rotation[] => [
    { ...record, validUntil: record.validUntil + 1n },
    { ...record, validUntil: record.validUntil - 1n },
    { ...record, signers: record.signers.slice(1) },
    { ...record, signers: [...record.signers.slice(0, -1), hash("ff").slice(0, 42)] },
    { ...record, signers: [] },
  ];

  it("reverts with UnknownTarget if the rotation was signed for a gateway that has no lane from this chain", async () => {
    const fixture = await loadFixture(twoEpochs);
    const { slashing, members, home } = fixture;
    const target = { ...LANE, gateway: home.gateway };
    const statement = signedRotation(members[1]!.key, { ...(await recordOf(fixture, 2n)), validUntil: 1n }, target);
    await expect(slashing.proveInvalidRotation(target, statement))
      .to.be.revertedWithCustomError(slashing, "UnknownTarget")
      .withArgs(target.chainId, target.gateway);
  });

  it("reverts with StatementIsValid for a rotation that matches a published epoch, even if that epoch's expiry was later moved up", async () => {
    const fixture = await loadFixture(twoEpochs);
    const { slashing, gateway, members, home } = fixture;
    const record = await recordOf(fixture, 2n);
    await time.increase(4n * DAY);
    await fixture.registry.publishEpoch();
    expect(await gateway.epochValidUntil(2)).to.be.lessThan(record.validUntil);
    for (const target of [LANE, home]) {
      await expect(
        slashing.proveInvalidRotation(target, signedRotation(members[1]!.key, record, target)),
      ).to.be.revertedWithCustomError(slashing, "StatementIsValid");
    }
  });

  it("slashes for a rotation whose expiry or signers differ from the published epoch, for the home gateway or a remote one", async () => {
    const fixture = await loadFixture(twoEpochs);
    const { slashing, registry, members, home } = fixture;
    const record = await recordOf(fixture, 2n);
    const key = members[1]!.key;
    for (const target of [LANE, home] satisfies readonly Target[]) {
      for (const rotation of invalidOnes(record)) {
        await slashing.proveInvalidRotation.staticCall(target, signedRotation(key, rotation, target));
      }
    }
    const rotation = invalidOnes(record)[0]!;
    await expect(slashing.proveInvalidRotation(LANE, signedRotation(key, rotation)))
      .to.emit(registry, "OperatorSlashed")
      .withArgs(
        members[1]!.address,
        key.address,
        OFFENCE.invalidRotation,
        evidenceOf(rotationDigest(rotation, LANE)),
        DEPOSIT,
      );
  });

  it("slashes the signer of a rotation to an epoch that was never published", async () => {
    const fixture = await loadFixture(twoEpochs);
    const record = await recordOf(fixture, 2n);
    await expect(
      fixture.slashing.proveInvalidRotation(LANE, signedRotation(fixture.members[1]!.key, { ...record, epoch: 3n })),
    ).to.emit(fixture.registry, "OperatorSlashed");
  });

  it("slashes for a rotation to an unpublished epoch that has no expiry and no signers, like its empty record", async () => {
    const { slashing, registry, members } = await loadFixture(deployPublished);
    const statement = signedRotation(members[0]!.key, { epoch: 2n, validUntil: 0n, signers: [] });
    await expect(slashing.proveInvalidRotation(LANE, statement)).to.emit(registry, "OperatorSlashed");
  });

  it("slashes for a rotation to an unpublished epoch even if it keeps the current signers, for the home gateway or a remote one", async () => {
    const fixture = await loadFixture(deployPublished);
    const { slashing, members, home } = fixture;
    const rotation = { ...(await recordOf(fixture, 1n)), epoch: 2n };
    for (const [index, target] of [LANE, home].entries()) {
      const statement = signedRotation(members[index]!.key, rotation, target);
      await expect(slashing.proveInvalidRotation(target, statement)).to.emit(fixture.registry, "OperatorSlashed");
    }
  });

  it("reverts if the signing key is unregistered or was in no earlier epoch, or if the signature is malformed", async () => {
    const fixture = await loadFixture(twoEpochs);
    const { slashing, members } = fixture;
    const rotation = invalidOnes(await recordOf(fixture, 2n))[0]!;
    await expect(slashing.proveInvalidRotation(LANE, signedRotation(stranger, rotation)))
      .to.be.revertedWithCustomError(slashing, "UnknownSigner")
      .withArgs(stranger.address);
    const joined = signerWallets(1, "second")[0]!;
    await expect(slashing.proveInvalidRotation(LANE, signedRotation(joined, rotation)))
      .to.be.revertedWithCustomError(slashing, "NotInEpochBefore")
      .withArgs(joined.address, 2);
    const statement = signedRotation(members[1]!.key, rotation);
    await expect(slashing.proveInvalidRotation(LANE, { ...statement, signature: highS(statement.signature) }))
      .to.be.revertedWithCustomError(slashing, "MalformedSignature")
      .withArgs(0);

    const none = await loadFixture(deployRegistered);
    const candidate = none.others[0]!;
    await register(none.registry, candidate);
    await expect(none.slashing.proveInvalidRotation(LANE, signedRotation(candidate.key, rotation)))
      .to.be.revertedWithCustomError(none.slashing, "NotInEpochBefore")
      .withArgs(candidate.key.address, 2);
  });
});
