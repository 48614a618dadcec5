import { expect } from "chai";
import { hexlify } from "ethers";
import { METER, SEGMENT_METER } from "../../../../protocol/layer2/batches/meter";
import { encodeTransaction } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { Maker, TRANSACTION_KINDS } from "../../../support/layer2/heaviestSegments";
import { contextOf } from "../../../support/layer2/ledger";
import {
  ALICE,
  FUNDS,
  NEXT,
  Scene,
  joinOf,
  moveOf,
  openOf,
  timeOutOf,
  transferOf,
  type Queued,
} from "../../../support/layer2/scene";
import { deployVerifier, verifierCall } from "../../../support/layer2/verifierCall";
import { Random } from "../../../support/random";

const { Applied, WrongLeaf, Malformed } = RESULT;

/** Calls the verifier with this body over a scene's state, and a witness of empty leaves. */
async function verify(scene: Scene, body: Uint8Array, indices: readonly number[] = []) {
  const { root, nextLeaf, queue, work } = scene.ledger.state();
  const witness = { indices, leaves: indices.map(() => new Uint8Array()), siblings: [], entries: [] };
  const verifier = await deployVerifier();
  const call = verifierCall({ root, nextLeaf, queue, work }, contextOf({ queueTo: queue + 1n }), body, witness);
  return { verifier, execute: () => verifier.execute(...call) };
}

describe("L2 ledger (Solidity and TypeScript): where the execution of a segment stops", () => {
  it("stops at empty data, at a truncated signature and at an amount of more than 128 bits", async () => {
    const scene = await Scene.open();
    const good = scene.signed(transferOf());
    const [after, results] = await (await verify(scene, new Uint8Array())).execute();
    expect([after.root, results.length]).to.deep.equal([hexlify(scene.ledger.state().root), 0]);
    expect(await scene.run([good.subarray(0, -1)])).to.deep.equal([]);
    // 2^35 - 1 times 10^31, in the five bytes after the type and two leaves.
    const large = good.slice().fill(255, 9, 14);
    expect(await scene.run([large, good])).to.deep.equal([]);
    expect(await scene.run([good, good.subarray(0, -1)])).to.deep.equal([Applied]);
    expect(scene.amounts()).to.deep.equal([FUNDS - 1n, FUNDS + 1n]);
  });

  it("stops at a transaction whose amount (mantissa and exponent) is not encoded with the smallest possible exponent", async () => {
    const scene = await Scene.open();
    const signed = scene.signed(transferOf({ from: 6, amount: 34_359_738_370n }));
    // The mantissa before it, 3,435,973,836, fits into 35 bits ten times.
    const other = Buffer.from(signed);
    other.writeUIntBE(other.readUIntBE(9, 5) - 32, 9, 5);
    expect(await scene.run([other])).to.deep.equal([]);
    expect(await scene.run([signed])).to.deep.equal([Applied]);
  });

  it("stops at an unknown transaction type, an invalid signer key slot or truncated fields", async () => {
    const scene = await Scene.open();
    const good = scene.signed(transferOf());
    const unknown = [0, 22, 31, 32].map((type) => Uint8Array.of(type));
    const slots = [transferOf({ signerSlot: 5 }), { ...timeOutOf(), signerSlot: 1 }].map((some) => scene.signed(some));
    for (const part of [...unknown, ...slots]) expect(await scene.run([part, good])).to.deep.equal([]);
    for (const length of [3, 8]) {
      expect(await scene.run([scene.signed(moveOf()).subarray(0, length)])).to.deep.equal([]);
    }
  });

  it("stops after 16 transactions or L1 queue entries, or when the segment's gas meter runs out", async () => {
    const scene = await Scene.open();
    const transfers = Array.from({ length: 17 }, (_, ahead) => scene.signed(transferOf(), ALICE, BigInt(ahead)));
    expect(await scene.run(transfers)).to.deep.equal(Array(16).fill(Applied));
    expect(await scene.run(Array(8).fill(scene.signed(moveOf())))).to.deep.equal(Array(7).fill(WrongLeaf));
    const timeOuts = Array<Queued>(4).fill(scene.forced(timeOutOf()));
    expect(await scene.run(transfers, { entries: timeOuts })).to.deep.equal(Array(3).fill(WrongLeaf));
    const entries = Array<Queued>(17).fill(scene.queued(new Uint8Array(), ALICE));
    expect(await scene.run(transfers, { entries, wanted: 18 })).to.deep.equal([
      WrongLeaf,
      ...Array(15).fill(Malformed),
    ]);
  });

  it("charges each transaction type its own cost against the segment's gas meter", async () => {
    const scene = await Scene.open();
    const maker = new Maker(new Random(1));
    // These leave so little of the meter that it ends the segment before the limit on the count does.
    const timeOuts = Array<Uint8Array>(2).fill(scene.signed(timeOutOf()));
    const left = SEGMENT_METER - timeOuts.length * METER.SessionTimeout;
    for (const kind of TRANSACTION_KINDS) {
      const fitting = Math.floor(left / METER[kind]);
      const parts = Array<Uint8Array>(fitting + 1).fill(scene.signed(maker.transaction(kind)));
      const results = await scene.run([...timeOuts, ...parts]);
      expect(results, kind).to.have.length(timeOuts.length + fitting);
    }
  });

  it("still executes a transaction that uses exactly the last unit of the segment's gas meter", async () => {
    const scene = await Scene.open();
    const transactions = [...Array.from({ length: 5 }, () => joinOf()), openOf()];
    expect(transactions.reduce((sum, { kind }) => sum + METER[kind], 0)).to.equal(SEGMENT_METER);
    const results = await scene.run(transactions.map((transaction) => scene.signed(transaction)));
    expect(results).to.deep.equal([...Array(5).fill(WrongLeaf), Applied]);
  });

  it("never executes a truncated transaction, whether it is posted or forced", async () => {
    const scene = await Scene.open();
    for (const transaction of [timeOutOf(), moveOf({ move: new Uint8Array(9) })]) {
      const bytes = encodeTransaction(transaction);
      const parts = Array.from({ length: bytes.length - 1 }, (_, i) => bytes.subarray(0, i + 1));
      for (const part of parts) expect(await scene.run([part]), transaction.kind).to.deep.equal([]);
      const results = await scene.consume(...parts.map((part) => scene.queued(part, ALICE)));
      expect(results, transaction.kind).to.deep.equal(parts.map(() => Malformed));
    }
  });

  it("stops at a transaction whose amount is encoded non-canonically, with a small mantissa and a nonzero exponent", async () => {
    const scene = await Scene.open();
    for (const exponent of [1, 2, 4, 8, 16]) {
      const bytes = Buffer.from(scene.signed(transferOf()));
      bytes.writeUIntBE(bytes.readUIntBE(9, 5) + exponent, 9, 5);
      expect(await scene.run([bytes]), `exponent ${exponent}`).to.deep.equal([]);
    }
  });

  it("reverts with LeafMissing if a transaction needs a leaf beyond the last one of the witness", async () => {
    const scene = await Scene.open();
    const [state, context, , witness] = (await scene.compare([scene.signed(transferOf())])).call;
    const body = Uint8Array.of(0, ...scene.signed(transferOf({ to: 6 })));
    const verifier = await deployVerifier();
    await expect(verifier.execute(state, context, body, witness))
      .to.be.revertedWithCustomError(verifier, "LeafMissing")
      .withArgs(6);
  });

  it("reverts with LeavesNotAscending if the witness has a leaf index beyond the tree's capacity", async () => {
    const scene = await Scene.open();
    const { verifier, execute } = await verify(scene, Uint8Array.of(0), [2 ** 32]);
    await expect(execute())
      .to.be.revertedWithCustomError(verifier, "LeavesNotAscending")
      .withArgs(2 ** 32);
  });

  it("reverts with LeafMissing or L1QueueEntryMissing if the witness lacks a needed leaf or L1 queue entry", async () => {
    const scene = await Scene.open();
    for (const transaction of [transferOf({ from: NEXT }), timeOutOf(NEXT)]) {
      const { verifier, execute } = await verify(scene, Uint8Array.of(0, ...scene.signed(transaction)));
      await expect(execute()).to.be.revertedWithCustomError(verifier, "LeafMissing").withArgs(NEXT);
    }
    const { verifier, execute } = await verify(scene, Uint8Array.of(1));
    await expect(execute()).to.be.revertedWithCustomError(verifier, "L1QueueEntryMissing").withArgs(scene.ledger.queue);
  });
});
