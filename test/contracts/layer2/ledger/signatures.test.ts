import { expect } from "chai";
import { forcedBytes } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import { encodeTransaction, placedAt } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { TIME } from "../../../support/layer2/ledger";
import {
  ALICE,
  BOB,
  CAROLS_SWORDS,
  EMIL,
  NEXT,
  NOTHING,
  SWORDS,
  Scene,
  buyOf,
  depositOf,
  grantOf,
  joinOf,
  leaveOf,
  moveOf,
  offerOf,
  openOf,
  timeOutOf,
  transferOf,
  withdrawalOf,
} from "../../../support/layer2/scene";

const { Applied, NotAuthorized, Malformed } = RESULT;

describe("L2 ledger (Solidity and TypeScript): authorization of signed and forced transactions", () => {
  it("rejects a signed purchase if the item has changed owner since it was signed", async () => {
    const scene = await Scene.open();
    await scene.apply(offerOf());
    const signed = scene.signed(buyOf());
    await scene.apply({ kind: "ItemTransfer", item: SWORDS, to: 5, into: 0, amount: 10n }, offerOf({ receive: 6 }));
    expect(await scene.run([signed])).to.deep.equal([NotAuthorized]);
  });

  it("rejects a replayed item transfer after the item has moved to another account of the same owner", async () => {
    const scene = await Scene.open();
    await scene.consume(depositOf(ALICE));
    const give = { kind: "ItemTransfer", item: SWORDS, to: 3, into: 0, amount: 3n } as const;
    const signed = scene.signed(give);
    expect(await scene.run([signed])).to.deep.equal([Applied]);
    await scene.apply({ ...give, to: NEXT, amount: 7n });
    expect(await scene.run([signed])).to.deep.equal([NotAuthorized]);
  });

  it("rejects a signed move at a table with a different game, wager or setup", async () => {
    const scene = await Scene.open();
    await scene.start();
    const signed = scene.signed(moveOf({ player: 1 }));
    for (const change of [{ game: NEXT + 1 }, { stake: 900n }, { setup: Uint8Array.of(0, 0) }]) {
      const other = await Scene.open();
      // An empty leaf at `NEXT`, and a second game behind it.
      await other.apply(
        { kind: "ItemTransfer", item: CAROLS_SWORDS, to: 5, into: 0, amount: 1n },
        { kind: "ItemBurn", item: NEXT, amount: 1n },
      );
      await other.consume(other.gameListing(2n));
      expect(await other.run([placedAt(NEXT, other.signed(openOf(change)))])).to.deep.equal([Applied]);
      await other.apply(joinOf());
      expect(await other.run([signed])).to.deep.equal([NotAuthorized]);
    }
    expect(await scene.run([signed])).to.deep.equal([Applied]);
  });

  it("lets anyone force a transaction that the owner or a session key has signed, but only once", async () => {
    const scene = await Scene.open();
    await scene.apply(grantOf());
    await scene.start(NOTHING, { signerSlot: 1 });
    for (const transaction of [withdrawalOf(), moveOf({ signerSlot: 1 })]) {
      const signed = scene.signed(transaction);
      const entry = scene.queued(signed, EMIL);
      const forged = scene.queued(scene.signed(transaction, EMIL), ALICE);
      expect(await scene.run([signed], { entries: [forged, entry, entry] })).to.deep.equal([
        NotAuthorized,
        Applied,
        NotAuthorized,
        NotAuthorized,
      ]);
    }
  });

  it("accepts an unsigned forced transaction only if the owner sent it on L1 and its optional hash of the expected state matches", async () => {
    const scene = await Scene.open();
    const bare = forcedBytes(transferOf());
    const [zero, other] = [0, 1].map((byte) => forcedBytes(transferOf(), undefined, new Uint8Array(32).fill(byte)));
    const entries = [
      scene.queued(bare, BOB),
      scene.queued(other!, ALICE),
      scene.queued(bare, ALICE),
      scene.queued(zero!, ALICE),
    ];
    expect(await scene.consume(...entries)).to.deep.equal([NotAuthorized, NotAuthorized, Applied, Applied]);
  });

  it("rejects an unsigned forced join, leave, move or GiveSeat that omits the hash that ties it to one specific table", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf());
    const session = await scene.start();
    const give = { kind: "GiveSeat", session, player: 0, slot: 0 } as const;
    for (const transaction of [give, moveOf({ session }), joinOf({ balance: 2 }), leaveOf({ session: session + 1 })]) {
      if (transaction.kind === "SessionLeave") await scene.apply(openOf());
      const entries = [scene.queued(forcedBytes(transaction), ALICE), scene.forced(transaction)];
      expect(await scene.consume(...entries), transaction.kind).to.deep.equal([NotAuthorized, Applied]);
    }
  });

  it("consumes a forced L1 queue entry as Malformed unless it holds exactly one well-formed transaction", async () => {
    const scene = await Scene.open();
    const signed = scene.signed(transferOf());
    const timeOut = Uint8Array.of(...encodeTransaction(timeOutOf()), ...signed.subarray(-64));
    for (const body of [
      new Uint8Array(),
      signed.subarray(0, 5),
      signed.subarray(0, -1),
      Uint8Array.of(...signed, 0),
      timeOut,
      placedAt(NEXT, scene.signed(openOf())),
    ]) {
      expect(await scene.consume(scene.queued(body, ALICE))).to.deep.equal([Malformed]);
    }
  });

  it("executes only one of a forced and a signed transaction that have the same nonce", async () => {
    const scene = await Scene.open();
    await scene.apply(transferOf());
    const signed = scene.signed(transferOf());
    const entries = [0n, 1n].map((nonce) => scene.forced(transferOf(), TIME, nonce));
    expect(await scene.run([signed], { entries })).to.deep.equal([NotAuthorized, Applied, NotAuthorized]);
  });

  it("lets a forced transaction skip ahead by up to 2^32 nonces, which invalidates signed transactions with skipped nonces", async () => {
    const scene = await Scene.open();
    const signed = [0n, 1n, 2n].map((ahead) => scene.signed(transferOf(), ALICE, ahead));
    const entries = [2n ** 32n, 2n, 2n].map((nonce) => scene.forced(transferOf(), TIME, nonce));
    expect(await scene.consume(...entries)).to.deep.equal([NotAuthorized, Applied, NotAuthorized]);
    expect(await scene.run(signed)).to.deep.equal(Array(3).fill(NotAuthorized));
    expect(await scene.consume(scene.forced(transferOf(), TIME, 2n + 2n ** 32n))).to.deep.equal([Applied]);
    expect(scene.leaf(1, "Account").nonce).to.equal(3n + 2n ** 32n);
  });

  it("accepts a forced move with a nonce that the account has already used, but only once per seat at a table", async () => {
    const scene = await Scene.open();
    const first = await scene.start();
    const second = await scene.start();
    await scene.apply(transferOf(), transferOf());
    const kept = scene.signed(moveOf());
    const entries = [first, second, first].map((session) => scene.forced(moveOf({ session }), TIME, 1n));
    expect(await scene.run([kept], { entries })).to.deep.equal([Applied, Applied, NotAuthorized, NotAuthorized]);
    expect([scene.leaf(1, "Account").nonce, scene.leaf(first, "Session").seats[0]?.nonce]).to.deep.equal([4n, 2n]);
  });
});
