import { expect } from "chai";
import { FREE_SEAT, NO_ADDRESS, encodeLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { SCOPE, encodeTransaction, type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { scripted } from "../../../support/contracts/gamesFixture";
import { NEVER, TIME, forcedIn } from "../../../support/layer2/ledger";
import {
  ALICE,
  BOB,
  CAROL,
  DORA,
  EMIL,
  FUNDS,
  GAME,
  MANY_SWORDS,
  NEXT,
  NOTHING,
  SWORDS,
  Scene,
  addressOf,
  buyOf,
  grantOf,
  joinOf,
  leaveOf,
  moveOf,
  offerOf,
  openOf,
  settleOf,
  transferOf,
  withdrawalOf,
} from "../../../support/layer2/scene";

const { Applied, WrongLeaf, NotAuthorized, WrongTerms, WrongPhase, WrongTime, OverBudget } = RESULT;
const KEY = { signerSlot: 1 };
const revokeOf = (slot: number, signerSlot = 0): Transaction => ({ kind: "RevokeKey", signerSlot, account: 1, slot });
const giveOf = (slot: number, player = 0, session = NEXT): Transaction => ({ kind: "GiveSeat", session, player, slot });
const budgetOf = (scene: Scene, slot = 1): bigint | undefined => scene.leaf(1, "Account").keys[slot - 1]?.budget;

describe("L2 ledger (Solidity and TypeScript): session keys and account owners", () => {
  it("lets the owner grant up to four session keys in consecutive slots or replace one, and rejects invalid grants", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [grantOf({ account: 2 }), WrongLeaf],
      [grantOf({ slot: 0 }), WrongTerms],
      [grantOf({ slot: 2 }), WrongTerms],
      [grantOf({ key: NO_ADDRESS }), WrongTerms],
      [grantOf({ expiry: TIME }), WrongTerms],
      [grantOf({ scope: 0 }), WrongTerms],
      [grantOf({ scope: 8 }), WrongTerms],
      [grantOf({ scope: SCOPE.Games | SCOPE.Items, gameId: 1n }), WrongTerms],
      [grantOf(), NotAuthorized, DORA],
      ...[1, 2, 3, 4].map((slot) => [grantOf({ slot, expiry: TIME + 1n, budget: BigInt(slot) }), Applied] as const),
      [grantOf({ slot: 5 }), WrongTerms],
      [grantOf({ slot: 2, key: addressOf(EMIL), budget: 20n }), Applied],
      [openOf({ signerSlot: 2, stake: 1n }), NotAuthorized, DORA],
      [openOf({ signerSlot: 2, stake: 1n }), Applied, EMIL],
      [openOf({ signerSlot: 4, stake: 1n }), Applied, DORA],
    ]);
    expect([1, 2, 3, 4].map((slot) => budgetOf(scene, slot))).to.deep.equal([1n, 19n, 3n, 3n]);
  });

  it("rejects a session key's transaction that is outside its scope, for another game or after its expiry", async () => {
    const scene = await Scene.open();
    await scene.consume(scene.gameListing(2n));
    const burn = { kind: "ItemBurn", ...KEY, item: SWORDS, amount: 1n } as const;
    await scene.expectAll([
      [transferOf(KEY), NotAuthorized, DORA],
      [openOf(KEY), NotAuthorized, DORA],
      [grantOf({ gameId: 1n }), Applied],
      [transferOf(KEY), NotAuthorized],
      [burn, NotAuthorized],
      [openOf({ ...KEY, game: NEXT }), NotAuthorized],
      [openOf(KEY), Applied],
      [{ kind: "OpenBalance", ...KEY, account: 1, asset: 1 }, Applied],
      [grantOf({ scope: SCOPE.Items }), Applied],
      [burn, Applied],
      [grantOf({ scope: SCOPE.Transfers, gameId: 2n, expiry: TIME + 10n }), Applied],
      [openOf({ ...KEY, game: NEXT }), NotAuthorized],
    ]);
    scene.time += 9n;
    expect(await scene.do(transferOf(KEY))).to.equal(Applied);
    scene.time += 1n;
    expect(await scene.do(transferOf(KEY))).to.equal(NotAuthorized);
  });

  it("does not let a session key withdraw, grant keys, assign a seat to a key or change the owner", async () => {
    const scene = await Scene.open();
    await scene.start();
    await scene.apply(grantOf({ scope: 7 }));
    const owners: readonly Transaction[] = [
      withdrawalOf(),
      { kind: "ItemWithdraw", item: SWORDS, amount: 1n, receiver: addressOf(DORA) },
      grantOf(),
      giveOf(1),
      { kind: "ChangeOwner", account: 1, to: addressOf(DORA) },
    ];
    await scene.expectAll(owners.map((transaction) => [{ ...transaction, ...KEY }, NotAuthorized]));
  });

  it("deducts wagers from a session key's budget, rejects any above it with OverBudget, and does not limit the owner", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [grantOf({ budget: 3n }), Applied],
      [openOf({ ...KEY, stake: FUNDS }), OverBudget],
      [openOf({ ...KEY, stake: 2n }), Applied],
      [openOf({ stake: 1n, balance: 4 }), Applied],
      [joinOf({ ...KEY, session: NEXT + 1, balance: 2 }), Applied],
      [openOf({ ...KEY, stake: 1n }), OverBudget],
      [openOf({ stake: 1n, balance: 4 }), Applied],
      [joinOf({ ...KEY, session: NEXT + 2, balance: 2 }), OverBudget],
      [openOf({ ...KEY, stake: 0n }), Applied],
      [openOf({ stake: FUNDS - 3n }), Applied],
    ]);
  });

  it("does not refill a session key's budget with winnings or refunded wagers [ROLLUP-12]", async () => {
    const scene = await Scene.open();
    await scene.apply(grantOf({ budget: 200n }));
    await scene.start(scripted("finish", "nothing", [10_000, 0]), KEY);
    await scene.apply(settleOf(), openOf(KEY), leaveOf({ ...KEY, session: NEXT + 1 }));
    expect([scene.amounts()[0], budgetOf(scene)]).to.deep.equal([FUNDS + 90n, 0n]);
  });

  it("charges transfers and purchases to a session key's budget, and does not let the key spend another asset [ROLLUP-12]", async () => {
    const scene = await Scene.open();
    const toNew = { kind: "TransferToNew", ...KEY, from: 2, to: addressOf(DORA), amount: 2n } as const;
    await scene.expectAll([
      [grantOf({ scope: 7, asset: 1 }), Applied],
      [transferOf(KEY), OverBudget],
      [openOf(KEY), OverBudget],
      [openOf({ ...KEY, stake: 0n }), Applied],
      [grantOf({ scope: 7, budget: 103n }), Applied],
      [offerOf({ item: MANY_SWORDS, receive: 4 }), Applied],
      [buyOf({ ...KEY, item: MANY_SWORDS, pay: 2, amount: 2n }), OverBudget],
      [buyOf({ ...KEY, item: MANY_SWORDS, pay: 2 }), Applied],
      [toNew, Applied],
      [toNew, OverBudget],
      [transferOf(KEY), Applied],
      [transferOf(KEY), OverBudget],
    ]);
  });

  it("does not let a session key invalidate transactions that another key or the owner has signed", async () => {
    const scene = await Scene.open();
    await scene.apply(grantOf({ scope: 7 }), grantOf({ scope: 7, slot: 2, key: addressOf(EMIL) }));
    await scene.start();
    const kept = [transferOf(), transferOf({ signerSlot: 2 }), moveOf()].map((some) => scene.signed(some));
    await scene.apply(transferOf(KEY));
    expect(await scene.consume(scene.forced(transferOf(KEY), TIME, 1_000n))).to.deep.equal([Applied]);
    await scene.apply(revokeOf(1, 1));
    expect(await scene.run(kept)).to.deep.equal([Applied, Applied, Applied]);
  });

  it("rejects a session key's signature that is replayed in another key slot or after the key is granted again", async () => {
    const scene = await Scene.open();
    await scene.apply(grantOf({ scope: 7 }), grantOf({ scope: 7, slot: 2 }));
    const signed = scene.signed(transferOf(KEY));
    const inOtherSlot = Uint8Array.of(...encodeTransaction(transferOf({ signerSlot: 2 })), ...signed.subarray(-64));
    expect(await scene.run([inOtherSlot, signed])).to.deep.equal([NotAuthorized, Applied]);
    await scene.apply(revokeOf(1), grantOf({ scope: 7 }));
    expect(await scene.run([signed])).to.deep.equal([NotAuthorized]);
  });

  it("lets only the owner or the session key itself revoke that key", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [revokeOf(1), WrongTerms],
      [{ kind: "RevokeKey", account: 2, slot: 1 }, WrongLeaf],
      [grantOf({ expiry: TIME + 1n }), Applied],
      [grantOf({ slot: 2, key: addressOf(EMIL), scope: 7 }), Applied],
      [revokeOf(0), WrongTerms],
      [revokeOf(1), NotAuthorized, BOB],
      [revokeOf(1, 2), NotAuthorized],
    ]);
    expect(await scene.run([scene.signed(revokeOf(1)).fill(0, -64)])).to.deep.equal([NotAuthorized]);
    scene.time += 1n;
    await scene.expectAll([
      [revokeOf(1, 1), Applied],
      [revokeOf(1, 1), NotAuthorized, DORA],
      // The key has come first, and the owner's nonce is used all the same.
      [revokeOf(1), Applied],
      [revokeOf(2), Applied],
      [transferOf({ signerSlot: 2 }), NotAuthorized, EMIL],
    ]);
    expect(await scene.run([scene.signed(transferOf({ signerSlot: 2 })).fill(0, -64)])).to.deep.equal([NotAuthorized]);
  });

  it("lets a session key make moves only at table seats that it holds, even after it expires, until it is revoked or replaced", async () => {
    const scene = await Scene.open();
    await scene.apply(grantOf({ expiry: TIME + 1n }), grantOf({ slot: 2, key: addressOf(EMIL) }));
    await scene.start(NOTHING, KEY);
    const owners = await scene.start();
    scene.time += 1n;
    await scene.expectAll([
      [moveOf({ ...KEY, session: owners }), NotAuthorized],
      [moveOf({ signerSlot: 3, session: owners }), NotAuthorized, DORA],
      [moveOf({ signerSlot: 2 }), NotAuthorized],
      [moveOf(KEY), Applied],
      [moveOf(), Applied],
      [grantOf({ key: addressOf(CAROL) }), Applied],
      [moveOf(KEY), NotAuthorized, CAROL],
      [moveOf(KEY), NotAuthorized, DORA],
      [revokeOf(1), Applied],
      [moveOf(KEY), NotAuthorized, DORA],
    ]);
  });

  it("lets the owner hand a seat in a game to a session key with GiveSeat, charging the wager to the key's budget, and take it back", async () => {
    const scene = await Scene.open();
    await scene.start();
    await scene.expectAll([
      [giveOf(1, 0, GAME), WrongLeaf],
      [giveOf(1, 2), WrongPhase],
      [giveOf(1), WrongTerms],
      [grantOf({ gameId: 2n }), Applied],
      [giveOf(1), WrongTerms],
      [grantOf({ budget: 99n }), Applied],
      [giveOf(1), OverBudget],
      [grantOf({ budget: 100n }), Applied],
      [giveOf(1), NotAuthorized, BOB],
      [giveOf(1), Applied],
      [moveOf(KEY), Applied],
      [giveOf(0), Applied],
      [moveOf(KEY), NotAuthorized],
    ]);
    expect(budgetOf(scene)).to.equal(0n);
  });

  it("keeps an account's seats on ChangeOwner, but invalidates its session keys, sale offers and earlier signatures", async () => {
    const scene = await Scene.open();
    const change = { kind: "ChangeOwner", account: 1, to: addressOf(EMIL) } as const;
    await scene.apply(grantOf({ scope: 7 }), grantOf({ scope: 7, slot: 2 }), offerOf());
    await scene.start(NOTHING, KEY);
    const kept = scene.signed(transferOf(), ALICE, 1n);
    await scene.expectAll([
      [{ ...change, account: 2 }, WrongLeaf],
      [{ ...change, to: NO_ADDRESS }, WrongTerms],
      [change, NotAuthorized, EMIL],
      [change, Applied],
    ]);
    expect(await scene.run([kept])).to.deep.equal([NotAuthorized]);
    await scene.expectAll([
      [buyOf(), WrongTime],
      [transferOf({ signerSlot: 2 }), NotAuthorized, DORA],
      [moveOf(KEY), NotAuthorized, DORA],
      [moveOf(), NotAuthorized, ALICE],
      [moveOf(), Applied, EMIL],
      [withdrawalOf(), Applied, EMIL],
    ]);
  });

  it("rejects a signer in a nonexistent key slot, even if the next leaf in the witness is crafted to look like a key", async () => {
    const scene = await Scene.open();
    await scene.apply({ kind: "OpenBalance", account: 1, asset: 0 });
    const session = NEXT + 1;
    await scene.apply(openOf(), { kind: "OpenBalance", account: 1, asset: 0 });

    // The table's only player has an account without keys, which directly precedes the session in every witness.
    const account = { kind: "Account", owner: addressOf(ALICE), nonce: 0n, keys: [] } as const;
    const balance = session + 1;
    scene.ledger.put(NEXT, account);
    scene.ledger.put(balance, { kind: "Balance", account: NEXT, asset: 0, amount: FUNDS });
    const seats = [{ ...FREE_SEAT, balance, key: addressOf(DORA) }, FREE_SEAT];
    const key = { address: addressOf(DORA), expiry: NEVER, scope: 7, gameId: 0n, asset: 0, budget: FUNDS, nonce: 0n };
    const keyBytes = encodeLeaf({ ...account, keys: [key] }).subarray(encodeLeaf(account).length);

    // One of these positions is where the fourth key would be in the verifier's memory.
    for (let position = 0; position < 8; position++) {
      scene.edit(session, { seats, state: Uint8Array.of(...new Uint8Array(position), ...keyBytes) });
      const byKey = [transferOf({ from: balance, signerSlot: 4 }), leaveOf({ session, balance, signerSlot: 4 })];
      const entries = byKey.map((transaction) => scene.queued(forcedIn(scene.ledger, transaction), DORA));
      const results = await scene.run([scene.signed(giveOf(4, 0, session))], { entries });
      expect(results, `position ${position}`).to.deep.equal([NotAuthorized, NotAuthorized, WrongTerms]);
    }
  });
});
