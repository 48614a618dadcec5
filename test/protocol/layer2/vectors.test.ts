import { expect } from "chai";
import { getBytes, hexlify } from "ethers";
import { decodeL1QueueEntry, type L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { decodeLeaf, encodeLeaf } from "../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { executeSegment } from "../../../protocol/layer2/batches/segment";
import { FORBIDDEN } from "../../../protocol/layer2/work";
import {
  TRANSACTIONS,
  encodeTransaction,
  readTransaction,
  type LeafContext,
} from "../../../protocol/layer2/transactions/transactions";
import { LedgerTree, rootOf } from "../../../protocol/layer2/ledger/tree";
import { WireReader, type Fields, type Value, type Wire } from "../../../protocol/layer2/wireFormat";
import { SdkError } from "../../../sdk/errors";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import { RulesBookExecutor, type RulesExecutor } from "../../../sdk/rules/rulesExecutor";
import {
  VECTOR_FOLDERS,
  entryVectors,
  leafVectors,
  segmentVectors,
  transactionVectors,
  treeVectors,
  workVectors,
  type SegmentVector,
} from "../../support/layer2/vectors";
import { contextOf, crypto, digests, setForbidden } from "../../support/layer2/ledger";

/** A value in the format of the vectors. */
function readable(value: unknown): unknown {
  if (value instanceof Uint8Array) return hexlify(value);
  if (typeof value === "bigint") return value.toString();
  if (Array.isArray(value)) return value.map(readable);
  if (typeof value !== "object" || value === null) return value;
  const parts = Object.entries(value).filter(([, part]) => part !== undefined);
  return Object.fromEntries(parts.map(([name, part]) => [name, readable(part)]));
}

/** Returns an executor that runs the vectors' rules in the off-chain EVM. No other address has code. */
async function executorOf(rules: { readonly address: string; readonly code: string }): Promise<RulesExecutor> {
  const evm = await createRulesEvm();
  const code = getBytes(rules.code);
  return new RulesBookExecutor({
    async rulesAt(address, callGas) {
      if (address !== rules.address) throw new SdkError("RULES_MISSING", { context: { address } });
      return new EvmRules(evm, code, callGas);
    },
  });
}

function valueOf(wire: Wire, value: string | number): Value<Wire> {
  if (typeof value === "number") return value;
  return wire === "address" || wire === "bytes8" ? getBytes(value) : BigInt(value);
}

/** Executes consecutive segments on a new ledger. Each vector says whether it starts from a forbidden state. */
async function expectSegments(segments: readonly SegmentVector[], folder: string): Promise<void> {
  const ledger = new Ledger(crypto);
  const executor = await executorOf(segmentVectors(folder).rules);
  for (const [number, vector] of segments.entries()) {
    const { before, context, body, witness, answers, results, after } = vector;
    const from = ledger.queue;
    setForbidden(ledger, BigInt(before.work) >= FORBIDDEN);
    expect(readable(ledger.state()), `segment ${number}`).to.include(before);
    const entries = witness.entries.map((entry) => decodeL1QueueEntry(getBytes(entry)) as L1QueueEntry);
    const { time, queueTime, queueTo, movesHalt } = context;
    const steps = executeSegment(
      ledger,
      getBytes(body),
      from,
      (at) => entries[Number(at - from)] as L1QueueEntry,
      contextOf({
        time: BigInt(time),
        queueTime: BigInt(queueTime),
        queueTo: BigInt(queueTo),
        movesHalt: { from: BigInt(movesHalt.from), to: BigInt(movesHalt.to), before: BigInt(movesHalt.before) },
      }),
    );
    let step = steps.next();
    const given: unknown[] = [];
    while (step.done !== true) {
      const answer = await executor.execute(step.value);
      given.push(readable(answer ?? null));
      step = steps.next(answer);
    }
    expect(given, `segment ${number}`).to.deep.equal(answers);
    const { leaves, siblings } = ledger.witness();
    expect(leaves.map(({ index }) => index)).to.deep.equal(witness.indices);
    expect(readable(siblings)).to.deep.equal(witness.siblings);
    ledger.commit(step.value.queue);
    expect([...step.value.entries, ...step.value.transactions], `segment ${number}`).to.deep.equal(results);
    expect(readable(ledger.state())).to.deep.equal(after);
  }
}

function itMatchesVectors(folder: string): void {
  it("decodes, encodes and computes the signing digest of each transaction", () => {
    for (const { transaction, bytes, leafContext = {}, signerAccount, digest } of transactionVectors(folder)
      .transactions) {
      const read = readTransaction(new WireReader(getBytes(bytes)));
      expect(readable(read)).to.deep.equal(transaction);
      expect(hexlify(encodeTransaction(read!))).to.equal(bytes);
      if (signerAccount === undefined) continue;
      const wires: Fields = TRANSACTIONS[read!.kind].leafContext;
      const context = Object.entries(leafContext).map(([name, value]) => [name, valueOf(wires[name] as Wire, value)]);
      const { holder, owner, nonce } = signerAccount;
      const by = { holder, owner: getBytes(owner), nonce: BigInt(nonce) };
      expect(hexlify(digests.digest(read!, Object.fromEntries(context) as LeafContext, by))).to.equal(digest);
    }
  });

  it("decodes, encodes and hashes each state leaf", () => {
    for (const { leaf, bytes, hash } of leafVectors(folder)) {
      const read = decodeLeaf(getBytes(bytes));
      expect(readable(read)).to.deep.equal(leaf);
      expect(hexlify(encodeLeaf(read!))).to.equal(bytes);
      expect(hexlify(crypto.keccak256(getBytes(bytes)))).to.equal(hash);
    }
  });

  it("decodes and hashes each L1 queue entry", () => {
    for (const { bytes, entry, entryHash } of entryVectors(folder)) {
      expect(readable(decodeL1QueueEntry(getBytes(bytes)))).to.deep.equal(entry);
      expect(hexlify(crypto.keccak256(getBytes(bytes)))).to.equal(entryHash);
    }
  });

  it("computes each Merkle tree's root and proofs", () => {
    for (const { leaves, root, proofs } of treeVectors(folder)) {
      const tree = new LedgerTree(crypto.keccak256);
      for (const { index, hash } of leaves) tree.set(index, getBytes(hash));
      expect(hexlify(tree.root())).to.equal(root);
      for (const proof of proofs) {
        expect(readable(tree.prove(proof.indices))).to.deep.equal(proof.siblings);
        const [hashes, siblings] = [proof.leaves, proof.siblings].map((words) => words.map((word) => getBytes(word)));
        expect(readable(rootOf(crypto.keccak256, proof.indices, hashes!, siblings!))).to.equal(root);
      }
    }
  });

  it("executes each segment and produces the expected state, results and witness", async () => {
    await expectSegments(segmentVectors(folder).segments, folder);
  });

  it("computes the expected work counter (execution cost) for segments with gas limits or rejected transactions [WORK-1]", async () => {
    await expectSegments(workVectors(folder), folder);
  });
}

describe("L2 state transition: TypeScript implementation against the test vectors", () => {
  itMatchesVectors(VECTOR_FOLDERS.current);
});

describe("L2 state transition: the frozen behavior of 3.0.0, on which deployed rollups depend", () => {
  itMatchesVectors(VECTOR_FOLDERS.released);
});
