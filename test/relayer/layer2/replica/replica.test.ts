import { expect } from "chai";
import { stateHash } from "../../../../protocol/layer2/batch";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import { MemoryPages } from "../../../../protocol/layer2/ledger/pages";
import { TREE_PAGE_SETS } from "../../../../protocol/layer2/ledger/tree";
import { MemoryJournal } from "../../../../relayer/layer2/replica/journal";
import { Replica } from "../../../../relayer/layer2/replica/replica";
import { RecoveryThread, type ParallelRecovery } from "../../../../relayer/layer2/signatures/recoveryThread";
import { digests } from "../../../support/layer2/ledger";
import { ScriptedBatches, type ScriptedBatch } from "../../../support/layer2/scriptedBatches";
import { codeOf } from "../../../support/expectError";

const NO_STATE = new Uint8Array(32);
const rules = { execute: () => Promise.reject(new Error("nobody plays here")) };

describe("a replica", () => {
  it("finds no true batch false because its own leaves are damaged [FOLLOWER-7]", async () => {
    const batches = await ScriptedBatches.of(9, 6);
    const leaves = new MemoryPages();
    const ledger = new Ledger(batches.crypto, (set) => (set === TREE_PAGE_SETS ? leaves : new MemoryPages()));
    const replica = batches.replica({ ledger }, new MemoryJournal(batches.first));
    await batches.follow(replica, 4n);
    // One bit of every leaf, near its end: of an amount, or of a nonce.
    const page = leaves.edit(0) as Uint8Array;
    for (let slot = 63; slot < page.length; slot += 63) page[slot + 25] = (page[slot + 25] as number) ^ 1;
    expect(await codeOf(batches.follow(replica, 6n))).to.equal("STATE_DAMAGED");
  });

  it("lets other work of the thread go on while it executes a batch", async () => {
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
    setImmediate(() => (hadTurn = true));
    await replica.apply(batch!, batch!.inputs);
    expect(hadTurn).to.equal(true);
  });

  it("executes with the signers that another thread recovers, and hashes in the meantime", async () => {
    const batches = await ScriptedBatches.of(10, 3);
    const { crypto, first } = batches;
    const following = (recovery: ParallelRecovery): Promise<string> => {
      const replica = batches.replica({ ledger: new Ledger(crypto) }, new MemoryJournal(first), recovery);
      return batches.follow(replica, 3n).then(
        () => "true",
        (error: Error) => error.message,
      );
    };
    expect(await following({ recover: () => new Uint8Array(20).fill(7) })).to.equal("batch 1 was found false");
    const hadWork: boolean[] = [];
    const recover: ParallelRecovery["recover"] = (digest, signature, meanwhile) => {
      hadWork.push(meanwhile());
      return crypto.recover(digest, signature);
    };
    expect(await following({ recover })).to.equal("true");
    expect(hadWork).to.include(true);
    const thread = new RecoveryThread(crypto);
    expect(await following(thread).finally(() => thread.close())).to.equal("true");
  });

  it("proves the first invalid segment against the state before it, although it has executed the next one", async () => {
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

  it("reports a failure to execute a segment only if the segment before it is valid", async () => {
    const { crypto, first, made } = await ScriptedBatches.of(13, 1);
    const [batch] = made as [ScriptedBatch];
    // The first segment has only deposits, so this fails in the second.
    const recovery = { recover: () => expect.fail("unavailable") };
    const replica = new Replica(
      { ledger: new Ledger(crypto), crypto, digests, rules, recovery },
      new MemoryJournal(first),
    );
    const segments = batch.segments.map((each) => ({ ...each, claimed: NO_STATE }));
    expect(await replica.apply({ ...batch, segments }, batch.inputs)).to.nested.include({ "proof.segment": 0 });
    expect(await replica.apply(batch, batch.inputs).catch((error: Error) => error.message)).to.equal("unavailable");
    expect(replica.ledger.state().hash).to.deep.equal(stateHash(crypto, first.batch.state));
  });
});
