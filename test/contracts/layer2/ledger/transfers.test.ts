import { expect } from "chai";
import { NO_ADDRESS } from "../../../../protocol/layer2/ledger/leaves";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { TIME } from "../../../support/layer2/ledger";
import {
  ALICE,
  BOB,
  CAROL,
  DORA,
  FUNDS,
  NEXT,
  SWORD,
  Scene,
  addressOf,
  depositOf,
  transferOf,
  withdrawalOf,
} from "../../../support/layer2/scene";

const { Applied, WrongLeaf, WrongAmount, Overflow, NotAuthorized, WrongTerms } = RESULT;

describe("L2 ledger (Solidity and TypeScript): transfers, deposits and withdrawals", () => {
  it("applies a transfer that the owner signed, and rejects its replay", async () => {
    const scene = await Scene.open();
    const signed = scene.signed(transferOf({ amount: 300n }));
    expect(await scene.run([signed, signed])).to.deep.equal([Applied, NotAuthorized]);
    expect(scene.amounts()).to.deep.equal([700n, 1_300n]);
  });

  it("rejects a transfer or withdrawal with a wrong leaf or signer, a zero or excessive amount, or an overflowing target", async () => {
    const scene = await Scene.open();
    const toNew = { kind: "TransferToNew", from: 2, to: addressOf(DORA), amount: 1n } as const;
    await scene.apply({ kind: "OpenBalance", account: 3, asset: 1 });
    await scene.expectAll([
      ...[2, 3, NEXT, 4_000_000_000].map((to) => [transferOf({ to }), WrongLeaf] as const),
      [transferOf({ from: 1 }), WrongLeaf],
      [transferOf({ amount: 0n }), WrongAmount],
      [transferOf({ amount: FUNDS + 1n }), WrongAmount],
      [transferOf({ to: 6 }), Overflow],
      [transferOf(), NotAuthorized, BOB],
      [{ ...toNew, from: 1 }, WrongLeaf],
      [{ ...toNew, amount: 0n }, WrongAmount],
      [{ ...toNew, amount: FUNDS + 1n }, WrongAmount],
      [toNew, NotAuthorized, DORA],
      [withdrawalOf({ from: 1 }), WrongLeaf],
      [withdrawalOf({ amount: 0n }), WrongAmount],
      [withdrawalOf({ amount: FUNDS + 1n }), WrongAmount],
      [withdrawalOf(), NotAuthorized, DORA],
      [transferOf({ amount: FUNDS }), Applied],
      [withdrawalOf({ from: 4, amount: 2n * FUNDS }), Applied],
    ]);
    expect(scene.amounts()).to.deep.equal([0n, 0n]);
  });

  it("creates an account for a new receiver on TransferToNew, and lets only an account's owner call OpenBalance", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [{ kind: "TransferToNew", from: 2, to: addressOf(DORA), amount: FUNDS }, Applied],
      [{ kind: "OpenBalance", account: NEXT + 1, asset: 1 }, WrongLeaf],
      [{ kind: "OpenBalance", account: NEXT, asset: 1 }, NotAuthorized, ALICE],
      [{ kind: "OpenBalance", account: NEXT, asset: 1 }, Applied, DORA],
    ]);
    expect(scene.leaf(NEXT + 1, "Balance")).to.include({ account: NEXT, asset: 0, amount: FUNDS });
    expect(scene.leaf(NEXT + 2, "Balance")).to.include({ account: NEXT, asset: 1, amount: 0n });
  });

  it("requires a withdrawal to have a receiver and a fee below its amount, and distinguishes equal withdrawals by nonce", async () => {
    const scene = await Scene.open();
    const withdrawal = withdrawalOf({ amount: 10n, fee: 9n, fillDeadline: TIME });
    await scene.expectAll([
      [withdrawalOf({ receiver: NO_ADDRESS }), WrongTerms],
      [withdrawalOf({ amount: 10n, fee: 10n }), WrongTerms],
      [withdrawal, Applied],
      [withdrawal, Applied],
    ]);
    const exit = {
      kind: "Exit",
      owner: addressOf(ALICE),
      asset: 0,
      amount: 10n,
      receiver: addressOf(DORA),
      fee: 9n,
      fillDeadline: TIME,
      account: 1,
    };
    expect(scene.leaf(NEXT, "Exit")).to.deep.equal({ ...exit, nonce: 0n });
    expect(scene.leaf(NEXT + 1, "Exit")).to.deep.equal({ ...exit, nonce: 1n });
    expect(scene.amounts()).to.deep.equal([FUNDS - 20n, FUNDS]);
  });

  it("rejects a signed or forced fast withdrawal whose deadline for being paid out early is more than 12 hours ahead [ROLLUP-14]", async () => {
    const scene = await Scene.open();
    const [latest, tooLate] = [43_200n, 43_201n].map((ahead) => withdrawalOf({ fillDeadline: TIME + ahead }));
    await scene.expectAll([
      [tooLate!, WrongTerms],
      [withdrawalOf({ fillDeadline: 2n ** 64n - 1n }), WrongTerms],
      [latest!, Applied],
    ]);
    expect(await scene.consume(scene.forced(tooLate!), scene.forced(latest!))).to.deep.equal([WrongTerms, Applied]);
  });

  it("credits a deposit to the specified balance if it belongs to the receiver, and otherwise to a new account", async () => {
    const scene = await Scene.open();
    const item = { kind: "ItemDeposit", queuedAt: TIME, to: addressOf(BOB), id: SWORD, amount: 1n } as const;
    expect(await scene.consume(depositOf(BOB, { balance: 4 }), depositOf(CAROL, { balance: 6 }))).to.deep.equal([
      Applied,
      Overflow,
    ]);
    const strays = [
      depositOf(BOB, { balance: 2 }),
      depositOf(BOB, { balance: 4, asset: 1 }),
      depositOf(BOB, { balance: 3 }),
    ];
    for (const entry of [...strays, { ...item, account: 1 }, { ...item, account: 4 }]) {
      const account = scene.ledger.nextLeaf;
      expect(await scene.consume(entry)).to.deep.equal([Applied]);
      expect(scene.leaf(account, "Account").owner).to.deep.equal(addressOf(BOB));
      expect(scene.ledger.committedLeaf(account + 1)).to.include({ account });
    }
    expect(scene.amounts()).to.deep.equal([FUNDS, 2n * FUNDS]);
  });

  it("accepts a transfer or a deposit that fills a balance exactly to its maximum", async () => {
    const scene = await Scene.open();
    await scene.apply(transferOf({ from: 6 }), transferOf({ to: 6 }), transferOf({ from: 6 }));
    expect(await scene.consume(depositOf(CAROL, { balance: 6, amount: 1n }))).to.deep.equal([Applied]);
    expect(scene.leaf(6, "Balance").amount).to.equal((1n << 128n) - 1n);
  });
});
