import { expect } from "chai";
import { NO_ADDRESS } from "../../../../protocol/layer2/ledger/leaves";
import { type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { TIME } from "../../../support/layer2/ledger";
import {
  ALICE,
  ALLOWANCE,
  BOB,
  CAROLS_SWORDS,
  DORA,
  MANY_SWORDS,
  NEXT,
  SWORD,
  SWORDS,
  Scene,
  addressOf,
} from "../../../support/layer2/scene";

const { Applied, WrongLeaf, WrongAmount, Overflow, NotAuthorized, WrongTerms } = RESULT;

describe("L2 ledger (Solidity and TypeScript): items", () => {
  it("rejects an item transfer with a wrong target leaf, a zero or excessive amount, an overflow or a wrong signer", async () => {
    const scene = await Scene.open();
    const give = (into: number, amount: bigint, to = 3): Transaction => ({
      kind: "ItemTransfer",
      item: SWORDS,
      to,
      into,
      amount,
    });
    await scene.consume({
      kind: "ItemDeposit",
      queuedAt: TIME,
      to: addressOf(BOB),
      account: 3,
      id: SWORD + 1n,
      amount: 1n,
    });
    await scene.expectAll([
      [give(0, 1n, 4), WrongLeaf],
      [{ kind: "ItemTransfer", item: ALLOWANCE, to: 3, into: 0, amount: 1n }, WrongLeaf],
      ...[2, SWORDS, CAROLS_SWORDS, NEXT].map((into) => [give(into, 1n), WrongLeaf] as const),
      [give(0, 0n), WrongAmount],
      [give(0, 11n), WrongAmount],
      [give(MANY_SWORDS, 1n), Overflow],
      [give(0, 4n), NotAuthorized, BOB],
      [give(0, 4n), Applied],
      [{ kind: "ItemBurn", item: MANY_SWORDS, amount: 6n }, Applied],
      [give(MANY_SWORDS, 6n), Applied],
    ]);
    expect(scene.ledger.committedLeaf(SWORDS)).to.equal(undefined);
    expect(scene.leaf(NEXT + 1, "Item")).to.include({ account: 3, amount: 4n });
    expect(scene.leaf(MANY_SWORDS, "Item").amount).to.equal((1n << 64n) - 1n);
  });

  it("lets only the owner burn or withdraw items, up to the quantity held, and records the withdrawal's receiver", async () => {
    const scene = await Scene.open();
    const burn = { kind: "ItemBurn", item: SWORDS, amount: 1n } as const;
    const withdrawal = { ...burn, kind: "ItemWithdraw", amount: 9n, receiver: addressOf(DORA) } as const;
    await scene.expectAll([
      [{ ...burn, item: ALLOWANCE }, WrongLeaf],
      [{ ...burn, amount: 0n }, WrongAmount],
      [{ ...burn, amount: 11n }, WrongAmount],
      [burn, NotAuthorized, BOB],
      [burn, Applied],
      [{ ...withdrawal, item: ALLOWANCE }, WrongLeaf],
      [{ ...withdrawal, amount: 0n }, WrongAmount],
      [{ ...withdrawal, amount: 10n }, WrongAmount],
      [{ ...withdrawal, receiver: NO_ADDRESS }, WrongTerms],
      [withdrawal, NotAuthorized, DORA],
      [withdrawal, Applied],
    ]);
    expect(scene.ledger.committedLeaf(SWORDS)).to.equal(undefined);
    expect(scene.leaf(NEXT, "ItemExit")).to.deep.include({
      owner: addressOf(ALICE),
      id: SWORD,
      amount: 9n,
      receiver: addressOf(DORA),
    });
  });

  it("lets only the holder of a mint allowance mint items, and rejects zero or more than the allowance", async () => {
    const scene = await Scene.open();
    const mint = { kind: "ItemMint", allowance: ALLOWANCE, to: 3, amount: 20n } as const;
    await scene.expectAll([
      [{ ...mint, to: 4 }, WrongLeaf],
      [{ ...mint, allowance: SWORDS }, WrongLeaf],
      [{ ...mint, amount: 0n }, WrongAmount],
      [{ ...mint, amount: 21n }, WrongAmount],
      [mint, NotAuthorized, BOB],
      [mint, Applied],
      [{ ...mint, amount: 1n }, WrongAmount],
    ]);
    expect(scene.leaf(NEXT, "Item")).to.include({ account: 3, id: SWORD, amount: 20n });
  });

  it("rejects an item transfer into the leaf that it comes from, or into a leaf that holds a mint allowance for that item", async () => {
    const scene = await Scene.open();
    const transfer = { kind: "ItemTransfer", item: SWORDS, to: 1, amount: 1n } as const;
    await scene.expectAll([
      [{ ...transfer, into: SWORDS }, WrongLeaf],
      [{ ...transfer, into: ALLOWANCE }, WrongLeaf],
    ]);
  });
});
