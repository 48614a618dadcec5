import { expect } from "chai";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import { MemoryPages } from "../../../../protocol/layer2/ledger/pages";
import { TREE_PAGE_SETS } from "../../../../protocol/layer2/ledger/tree";
import { MemoryJournal } from "../../../../relayer/layer2/replica/journal";
import { Replica } from "../../../../relayer/layer2/replica/replica";
import type { SignatureRecovery } from "../../../../relayer/layer2/signatures/signatureBatch";
import { SignatureWorkers } from "../../../../relayer/layer2/signatures/signatureWorkers";
import { digests } from "../../../support/layer2/ledger";
import { ScriptedBatches } from "../../../support/layer2/scriptedBatches";
import { codeOf } from "../../../support/expectError";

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
    const rules = { execute: () => Promise.reject(new Error("nobody plays here")) };
    const ledger = new Ledger(crypto);
    const replica = new Replica({ ledger, crypto: { ...crypto, recover }, digests, rules }, new MemoryJournal(first));
    const [batch] = made;
    let hadTurn = false;
    setImmediate(() => (hadTurn = true));
    await replica.apply(batch!, batch!.inputs);
    expect(hadTurn).to.equal(true);
  });

  it("executes with the signers that threads have recovered, and recovers them itself where these fail", async () => {
    const batches = await ScriptedBatches.of(10, 3);
    const { crypto, first } = batches;
    const following = (recovery: SignatureRecovery): Promise<string> => {
      const replica = batches.replica({ ledger: new Ledger(crypto) }, new MemoryJournal(first), recovery);
      return batches.follow(replica, 3n).then(
        () => "true",
        (error: Error) => error.message,
      );
    };
    const strangers: SignatureRecovery = { recover: async (items) => items.map(() => new Uint8Array(20).fill(7)) };
    expect(await following(strangers)).to.equal("batch 2 was found false");
    expect(await following({ recover: () => Promise.reject(new Error("the thread has ended")) })).to.equal("true");
    const workers = SignatureWorkers.start(1);
    try {
      expect(await following(workers)).to.equal("true");
    } finally {
      await workers.close();
    }
  });
});
