import { expect } from "chai";
import { hexlify } from "ethers";
import { MAX_STATE_BYTES } from "../../../../protocol/game/gameCall";
import { FREE_SEAT, WAITING, encodeLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { BOTTOM_PAGE_BYTES } from "../../../../protocol/layer2/ledger/pages";
import { MAX_PLAYERS } from "../../../../protocol/layer2/transition/seats";
import type { L1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { TIME, crypto, player, run, segmentOf, sign } from "../../../support/layer2/ledger";

const alice = player(0);
const bob = player(1);

const depositFor = (to: Uint8Array, amount: bigint, asset = 0, balance = 0): L1QueueEntry => {
  return { kind: "Deposit", queuedAt: TIME - 100n, to, balance, asset, amount };
};

/** A ledger in which Alice has 1,000 in balance 2 of account 1, and Bob 50 in balance 4 of account 3. */
function funded(): Ledger {
  const ledger = new Ledger(crypto);
  run(ledger, segmentOf(2), [depositFor(alice.address, 1_000n), depositFor(bob.address, 50n)]);
  return ledger;
}

const amountAt = (ledger: Ledger, index: number): bigint => {
  const leaf = ledger.leaf(index);
  if (leaf?.kind !== "Balance") throw new Error(`leaf ${index} is no balance`);
  return leaf.amount;
};

describe("Ledger (the rollup's L2 state)", () => {
  it("restores the previous state hash when a committed segment is undone", () => {
    const ledger = funded();
    const before = hexlify(ledger.state().hash);
    const transaction: Transaction = { kind: "TransferToNew", from: 2, to: player(2).address, amount: 10n };
    const undo = run(ledger, segmentOf(0, [transaction, sign(alice.key, transaction, 0n, ledger)])).undo;
    expect([ledger.nextLeaf, amountAt(ledger, 6)]).to.deep.equal([7, 10n]);
    ledger.revert(undo);
    expect(hexlify(ledger.state().hash)).to.equal(before);
    expect([ledger.nextLeaf, ledger.leaf(6)]).to.deep.equal([5, undefined]);
  });

  it("encodes its largest possible leaf in fewer bytes than one lowest-level storage page of the state tree", () => {
    const longest = encodeLeaf({
      kind: "Session",
      game: 1,
      stake: 0n,
      players: MAX_PLAYERS,
      joined: MAX_PLAYERS,
      phase: WAITING,
      moveSeconds: 0,
      lifeSeconds: 0,
      deadline: 0n,
      endsBy: 0n,
      opening: 0n,
      startBy: 0n,
      extensions: 0,
      seats: Array.from({ length: MAX_PLAYERS }, () => FREE_SEAT),
      state: new Uint8Array(MAX_STATE_BYTES),
      guests: new Uint8Array(20 * MAX_PLAYERS),
      items: Array.from({ length: MAX_PLAYERS }, () => 0n),
    });
    expect(longest.length).to.be.below(BOTTOM_PAGE_BYTES);
  });
});
