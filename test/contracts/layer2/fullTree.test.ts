import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify } from "ethers";
import { network } from "hardhat";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import {
  decodeL1QueueEntry,
  encodeL1QueueEntry,
  type L1QueueEntry,
} from "../../../protocol/layer2/transactions/l1QueueEntries";
import { FORBIDDEN, HEAVIEST_ENTRY_WORK, HEAVIEST_MOVE_WORK } from "../../../protocol/layer2/work";
import type { LeafOf } from "../../../protocol/layer2/ledger/leaves";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { executeSegment } from "../../../protocol/layer2/batches/segment";
import type { Transaction } from "../../../protocol/layer2/transactions/transactions";
import { TREE_CAPACITY } from "../../../protocol/layer2/ledger/ledgerView";
import { TIME, contextOf, player, segmentOf, sign } from "../../support/layer2/ledger";
import { Random } from "../../support/random";
import { FullTree } from "../../support/layer2/fullTree";
import {
  HEAVY_RULES,
  PLAIN_ENTRIES,
  TRANSACTION_KINDS,
  heavySegment,
  type HeavySegment,
  type Part,
} from "../../support/layer2/heaviestSegments";
import { deployVerifier, verifierCall } from "../../support/layer2/verifierCall";

/** Number of new leaves for each kind that needs any. */
const TAKES: Readonly<Partial<Record<Part, number>>> = {
  Deposit: 2,
  ItemDeposit: 2,
  Allow: 2,
  ListGame: 1,
  ListItem: 1,
  TransferToNew: 2,
  OpenBalance: 1,
  Withdraw: 1,
  ItemMint: 1,
  ItemWithdraw: 1,
  SessionOpen: 1,
  CollectFees: 1,
};
const PARTS: readonly Part[] = [...PLAIN_ENTRIES, ...TRANSACTION_KINDS];

const QUEUE = 7n;
const FUNDS = 1_000n;
const ALICE = player(0);
const BOB = player(1);

async function deployHeavyRules() {
  for (const { address, code } of Object.values(HEAVY_RULES)) {
    await network.provider.send("hardhat_setCode", [hexlify(address), code]);
  }
  const verifier = await deployVerifier();

  /** Results in Solidity, which must reach the same state as TypeScript. */
  const resultsOf = async ({
    before,
    context,
    body,
    witness,
    after,
  }: Pick<HeavySegment, "before" | "context" | "body" | "witness" | "after">) => {
    const [state, results] = await verifier.execute(...verifierCall(before, context, body, witness));
    expect([state.root, Number(state.nextLeaf), state.queue, state.work]).to.deep.equal([
      hexlify(after.root),
      after.nextLeaf,
      after.queue,
      after.work,
    ]);
    return results.map(Number);
  };
  return { resultsOf };
}

/** A tree in which alice has an account. */
function withAccount() {
  const tree = new FullTree(new Random(3));
  return { tree, account: tree.plant({ kind: "Account", owner: ALICE.address, nonce: 0n, keys: [] }) };
}

/** Executes this segment over a tree that has only `free` unused leaves. */
function executed(tree: FullTree, body: Uint8Array, entries: readonly Uint8Array[] = [], free = 0) {
  tree.nextLeaf = TREE_CAPACITY - free;
  const context: BatchContext = contextOf({ queueTo: QUEUE + BigInt(entries.length) });
  const entryAt = (number: bigint): L1QueueEntry =>
    decodeL1QueueEntry(entries[Number(number - QUEUE)]!) as L1QueueEntry;
  const step = executeSegment(tree, body, QUEUE, entryAt, context).next();
  if (step.done !== true) throw new Error("no rules are called");
  const { indices, leaves, siblings, before, after } = tree.proof();
  return {
    before: { root: before, nextLeaf: TREE_CAPACITY - free, queue: QUEUE, work: 0n },
    after: { root: after, nextLeaf: tree.nextLeaf, queue: step.value.queue, work: tree.work },
    context,
    body,
    witness: { indices, leaves, siblings, entries },
    results: [...step.value.entries, ...step.value.transactions],
  };
}

/** Result of this entry if alice has an account and a balance. */
function deposit(entry: Omit<Extract<L1QueueEntry, { readonly kind: "Deposit" }>, "kind" | "queuedAt">, own: number) {
  const { tree, account } = withAccount();
  const balance = tree.plant({ kind: "Balance", account, asset: 0, amount: FUNDS });
  const bytes = encodeL1QueueEntry({
    kind: "Deposit",
    queuedAt: TIME - 100n,
    ...entry,
    balance: own === 0 ? 0 : balance,
  });
  const done = executed(tree, segmentOf(1), [bytes]);
  return { ...done, amount: (tree.leaf(balance) as LeafOf<"Balance">).amount };
}

/** Result of a transfer of this many of alice's ten items to herself. */
function transferOfTen(amount: bigint, free = 0) {
  const { tree, account } = withAccount();
  const item = tree.plant({ kind: "Item", account, id: 7n, amount: 10n });
  const transaction: Transaction = { kind: "ItemTransfer", item, to: account, into: 0, amount };
  return executed(
    tree,
    segmentOf(0, [transaction, sign(ALICE.key, transaction, 0n, { committedLeaf: (index) => tree.peek(index) })]),
    [],
    free,
  );
}

describe("L2 ledger: when the state tree has no free leaves", () => {
  for (const part of PARTS) {
    const takes = TAKES[part] ?? 0;
    const needed = takes === 1 ? "one leaf is" : "two leaves are";
    const title =
      takes === 0
        ? `still applies an operation of type ${part} that needs no new leaf`
        : `rejects an operation of type ${part} with TreeFull unless ${needed} free`;
    it(`${title}, in Solidity and in TypeScript`, async () => {
      const { resultsOf } = await loadFixture(deployHeavyRules);
      if (takes > 0) {
        const rejected = heavySegment([part], 1, undefined, takes - 1);
        expect([...rejected.result.entries, ...rejected.result.transactions]).to.deep.equal([RESULT.TreeFull]);
        expect(rejected.after.nextLeaf).to.equal(rejected.before.nextLeaf);
        expect(hexlify(rejected.after.root)).to.equal(hexlify(rejected.before.root));
        expect(await resultsOf(rejected)).to.deep.equal([RESULT.TreeFull]);
      }
      const fits = heavySegment([part], 1, undefined, takes);
      expect([...fits.result.entries, ...fits.result.transactions]).to.deep.equal([RESULT.Applied]);
      expect(fits.after.nextLeaf).to.equal(TREE_CAPACITY);
      expect(await resultsOf(fits)).to.deep.equal([RESULT.Applied]);
    });
  }

  it("removes a deposit from the L1 queue with result TreeFull and credits nobody if its receiver needs a new account", async () => {
    const { resultsOf } = await loadFixture(deployHeavyRules);
    const lost = deposit({ to: BOB.address, balance: 0, asset: 0, amount: 5n }, 0);
    expect(lost.results).to.deep.equal([RESULT.TreeFull]);
    expect(lost.after.queue).to.equal(QUEUE + 1n);
    expect(hexlify(lost.after.root)).to.equal(hexlify(lost.before.root));
    expect(await resultsOf(lost)).to.deep.equal([RESULT.TreeFull]);
  });

  it("still credits a deposit to the receiver's existing balance", async () => {
    const { resultsOf } = await loadFixture(deployHeavyRules);
    const kept = deposit({ to: ALICE.address, balance: 0, asset: 0, amount: 5n }, 1);
    expect(kept.results).to.deep.equal([RESULT.Applied]);
    expect(kept.amount).to.equal(FUNDS + 5n);
    expect(await resultsOf(kept)).to.deep.equal([RESULT.Applied]);
  });

  it("rejects a transfer of part of an item holding with TreeFull because it needs a new leaf, but applies a transfer of all of it", async () => {
    const { resultsOf } = await loadFixture(deployHeavyRules);
    const part = transferOfTen(9n);
    expect(part.results).to.deep.equal([RESULT.TreeFull]);
    expect(hexlify(part.after.root)).to.equal(hexlify(part.before.root));
    expect(await resultsOf(part)).to.deep.equal([RESULT.TreeFull]);
    const whole = transferOfTen(10n);
    expect(whole.results).to.deep.equal([RESULT.Applied]);
    expect(await resultsOf(whole)).to.deep.equal([RESULT.Applied]);
  });

  it("applies a partial item transfer if exactly one free leaf is left", async () => {
    const { resultsOf } = await loadFixture(deployHeavyRules);
    const part = transferOfTen(9n, 1);
    expect(part.after.nextLeaf).to.equal(TREE_CAPACITY);
    expect(await resultsOf(part)).to.deep.equal([RESULT.Applied]);
  });
});

describe("L2 ledger: upper bounds on execution work (estimated re-execution cost) in a full state tree", () => {
  /** The work of a segment without its calls to rules. */
  const workOf = ({ after, granted }: HeavySegment): number => Number(after.work & ~FORBIDDEN) - granted;

  it("stays within the per-entry bound HEAVIEST_ENTRY_WORK for the worst-case L1 queue entry of each type [WORK-1]", async () => {
    const { resultsOf } = await loadFixture(deployHeavyRules);
    const forced = TRANSACTION_KINDS.map((kind): Part => `Forced${kind}`);
    for (const part of [...PLAIN_ENTRIES, ...forced, "Malformed" as const]) {
      const segment = heavySegment([part]);
      expect(await resultsOf(segment), part).to.deep.equal([part === "Malformed" ? RESULT.Malformed : RESULT.Applied]);
      expect(workOf(segment), part).to.be.at.most(HEAVIEST_ENTRY_WORK);
    }
  });

  it("stays within the per-entry bound HEAVIEST_ENTRY_WORK if a forced join, timeout or settlement pays out to eight players", () => {
    // Each changes the session and pays eight balances. A settlement also changes the game. A join also changes its
    // account, but its own balance only gets back what it has just paid.
    const cases = [
      ["ForcedSessionJoin", 9],
      ["ForcedSessionTimeout", 9],
      ["ForcedSessionSettle", 10],
    ] as const;
    for (const [part, changed] of cases) {
      const segment = heavySegment([part]);
      expect(segment.changed, part).to.equal(changed);
      expect(workOf(segment), part).to.be.at.most(HEAVIEST_ENTRY_WORK);
    }
  });

  it("stays within the per-move bound HEAVIEST_MOVE_WORK at a table with the most players and the longest game state", async () => {
    const { resultsOf } = await loadFixture(deployHeavyRules);
    for (const moves of [1, 2]) {
      const segment = heavySegment(Array<Part>(moves).fill("SessionMove"));
      expect(await resultsOf(segment)).to.deep.equal(Array(moves).fill(RESULT.Applied));
      expect(segment.changed).to.equal(moves);
      expect(workOf(segment)).to.be.at.most(moves * HEAVIEST_MOVE_WORK);
    }
  });
});
