import { expect } from "chai";
import { stateHash } from "../../../../protocol/layer2/batch";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import { HASHES_BYTES, MemoryPages, SLOT_BYTES } from "../../../../protocol/layer2/ledger/pages";
import { MemoryJournal } from "../../../../relayer/layer2/replica/journal";
import { Replica, type InvalidSegment, type Verdict } from "../../../../relayer/layer2/replica/replica";
import type { SignatureRecovery } from "../../../../relayer/layer2/signatures/signatureBatch";
import { SignatureWorkers } from "../../../../relayer/layer2/signatures/signatureWorkers";
import { digests } from "../../../support/layer2/ledger";
import { ScriptedBatches, type ScriptedBatch } from "../../../support/layer2/scriptedBatches";
import { codeOf, errorOf } from "../../../support/expectError";

const NO_STATE = new Uint8Array(32);
const rules = { execute: () => Promise.reject(new Error("nobody plays here")) };

describe("Replica: re-executing rollup batches", () => {
  it("throws STATE_DAMAGED instead of reporting a valid batch as invalid if its local state is corrupt [FOLLOWER-7]", async () => {
    const batches = await ScriptedBatches.of(9, 6);
    const leaves = new MemoryPages();
    const ledger = new Ledger(batches.crypto, (set) => (set === 0 ? leaves : new MemoryPages()));
    const replica = batches.replica({ ledger }, new MemoryJournal(batches.first));
    await batches.follow(replica, 4n);
    // One bit of every leaf, near its end: of an amount, or of a nonce.
    for (let number = 0; leaves.read(number) !== undefined; number++) {
      const page = leaves.edit(number) as Uint8Array;
      for (let at = HASHES_BYTES + 25; at < page.length; at += SLOT_BYTES) page[at] = (page[at] as number) ^ 1;
    }
    expect(await codeOf(batches.follow(replica, 6n))).to.equal("STATE_DAMAGED");
  });

  it("yields to the event loop while it executes a batch", async () => {
    const batches = await ScriptedBatches.of(11, 1);
    const { crypto, first, made } = batches;
    // A signature takes longer than a turn.
    const recover: typeof crypto.recover = (digest, signature) => {
      const end = performance.now() + 12;
      while (performance.now() < end);
      return crypto.recover(digest, signature);
    };
    const ledger = new Ledger(crypto);
    const replica = new Replica({ ledger, crypto: { ...crypto, recover }, digests, rules }, new MemoryJournal(first));
    const [batch] = made;
    let hadTurn = false;
    setImmediate(() => {
      hadTurn = true;
    });
    await replica.apply(batch!, batch!.inputs);
    expect(hadTurn).to.equal(true);
  });

  it("builds a fraud proof for the first invalid segment, from the state before that segment", async () => {
    const { crypto, first, made } = await ScriptedBatches.of(12, 1);
    const [batch] = made as [ScriptedBatch];
    for (const invalid of batch.segments.keys()) {
      const replica = new Replica({ ledger: new Ledger(crypto), crypto, digests, rules }, new MemoryJournal(first));
      const segments = batch.segments.map((each, at) => (at < invalid ? each : { ...each, claimed: NO_STATE }));
      const verdict = await replica.apply({ ...batch, segments }, batch.inputs);
      if (verdict.kind !== "invalid") return expect.fail("an invalid batch was applied");
      expect(verdict.proof.segment).to.equal(invalid);
      const before = batch.segments[invalid - 1]?.claimed ?? stateHash(crypto, first.batch.state);
      expect(stateHash(crypto, verdict.proof.before)).to.deep.equal(before);
      expect((await replica.apply(batch, batch.inputs)).kind).to.equal("applied");
    }
  });

  it("applies a batch from precomputed state leaves, without executing it, only if those leaves produce the batch's state root", async () => {
    const { crypto, first, made } = await ScriptedBatches.of(13, 1);
    const [batch] = made as [ScriptedBatch];
    const create = () => new Replica({ ledger: new Ledger(crypto), crypto, digests, rules }, new MemoryJournal(first));
    const executor = create();
    await executor.apply(batch, batch.inputs);
    const leaves = new Map<number, Uint8Array>();
    for (let index = 1; index < executor.ledger.nextLeaf; index++) {
      leaves.set(index, executor.ledger.bytes(index) ?? new Uint8Array());
    }

    const replica = create();
    const before = replica.ledger.state();
    const incomplete = new Map([...leaves].slice(1));
    expect(await codeOf(Promise.resolve().then(() => replica.adopt(batch, incomplete)))).to.equal("STATE_DAMAGED");
    expect(replica.ledger.state()).to.deep.equal(before);
    replica.adopt(batch, leaves);
    expect(replica.ledger.state()).to.deep.equal(executor.ledger.state());
    replica.rollBack(0n);
    expect(replica.ledger.state()).to.deep.equal(before);
  });

  describe("with signature verification in a worker thread", () => {
    let batches: ScriptedBatches;
    /** Batch 1. Its first segment has only deposits, and the other two have transfers. */
    let batch: ScriptedBatch;
    let workers: SignatureWorkers;

    before(async () => {
      batches = await ScriptedBatches.of(10, 3);
      batch = batches.made[0] as ScriptedBatch;
      workers = new SignatureWorkers(1);
    });
    after(() => workers.close());

    function replicaWith(recovery?: SignatureRecovery): Replica {
      return batches.replica({ ledger: new Ledger(batches.crypto) }, new MemoryJournal(batches.first), recovery);
    }

    /** Changes the last signature of a segment. The claimed states stay those of a valid signature. */
    function forgedAt(forged: number): ScriptedBatch {
      const segments = batch.segments.map(({ body, claimed }, at) => ({
        body: at === forged ? body.with(-1, (body.at(-1) as number) ^ 1) : body,
        claimed,
      }));
      return { ...batch, segments };
    }

    function proofOf(verdict: Verdict): InvalidSegment {
      return verdict.kind === "invalid" ? verdict.proof : expect.fail("an invalid batch was applied");
    }

    function expectNothingApplied(replica: Replica): void {
      expect(replica.at.hash).to.equal(batches.first.hash);
      expect(replica.ledger.state().hash).to.deep.equal(stateHash(batches.crypto, batches.first.batch.state));
    }

    it("applies valid batches without recovering any signer in the main thread", async () => {
      const crypto = { ...batches.crypto, recover: () => expect.fail("a signer was recovered in this thread") };
      const deps = { ledger: new Ledger(crypto), crypto, digests, rules, recovery: workers };
      const replica = new Replica(deps, new MemoryJournal(batches.first));
      await batches.follow(replica, 3n);
      expect(replica.ledger.state().root).to.deep.equal(batches.at(3n).batch.state.root);
    });

    it("builds a fraud proof for the segment with a forged signature, and leaves the L2 state unchanged [WORK-5]", async () => {
      for (const segment of [1, 2]) {
        const replica = replicaWith(workers);
        const proof = proofOf(await replica.apply(forgedAt(segment), batch.inputs));
        expect(proof.segment).to.equal(segment);
        expect(proof).to.deep.equal(proofOf(await replicaWith().apply(forgedAt(segment), batch.inputs)));
        expectNothingApplied(replica);
        await batches.follow(replica, 3n);
      }
    });

    it("builds the fraud proof for the segment with a forged signature even if a later segment also claims a wrong state [WORK-5]", async () => {
      const segments = forgedAt(1).segments.map((each, at) => (at === 2 ? { ...each, claimed: NO_STATE } : each));
      const replica = replicaWith(workers);
      const proof = proofOf(await replica.apply({ ...batch, segments }, batch.inputs));
      expect(proof.segment).to.equal(1);
      expect(stateHash(batches.crypto, proof.before)).to.deep.equal(batch.segments[0]?.claimed);
      expectNothingApplied(replica);
    });

    it("builds a fraud proof for a wrong claimed state without executing the batch twice if all signatures are valid", async () => {
      const segments = batch.segments.map((each, at) => (at === 2 ? { ...each, claimed: NO_STATE } : each));
      const crypto = { ...batches.crypto, recover: () => expect.fail("a signer was recovered in this thread") };
      const deps = { ledger: new Ledger(crypto), crypto, digests, rules, recovery: workers };
      const replica = new Replica(deps, new MemoryJournal(batches.first));
      const proof = proofOf(await replica.apply({ ...batch, segments }, batch.inputs));
      expect(proof).to.deep.equal(proofOf(await replicaWith().apply({ ...batch, segments }, batch.inputs)));
    });

    it("does not record a batch while its signatures are being verified [WORK-5]", async () => {
      const latest: string[] = [];
      const replica: Replica = replicaWith({
        recover: async (items) => {
          const signers = await workers.recover(items);
          latest.push(replica.at.hash);
          return signers;
        },
      });
      await batches.follow(replica, 1n);
      expect(latest).to.deep.equal([batches.first.hash]);
    });

    it("throws and applies nothing if the worker thread has exited [WORK-5]", async () => {
      const ended = new SignatureWorkers(1);
      await ended.close();
      const replica = replicaWith(ended);
      await errorOf(replica.apply(batch, batch.inputs), Error);
      expectNothingApplied(replica);
    });

    it("still applies a valid batch if the worker thread returns wrong signers", async () => {
      const replica = replicaWith({ recover: async (items) => items.map(() => new Uint8Array(20).fill(7)) });
      expect((await replica.apply(batch, batch.inputs)).kind).to.equal("applied");
    });
  });
});
