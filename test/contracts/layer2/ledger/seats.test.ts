import { expect } from "chai";
import { hexlify } from "ethers";
import { FREE_SEAT, NO_ADDRESS, RUNNING, WAITING } from "../../../../protocol/layer2/ledger/leaves";
import { placedAt } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { assemble } from "../../../support/assemble";
import { scripted } from "../../../support/contracts/gamesFixture";
import { TIME } from "../../../support/layer2/ledger";
import {
  ALICE,
  ALLOWANCE,
  BOB,
  CAROL,
  CAROLS_SWORDS,
  FUNDS,
  GAME,
  LIFE_SECONDS,
  MANY_SWORDS,
  MARKET,
  NEXT,
  SWORDS,
  Scene,
  addressOf,
  joinOf,
  leaveOf,
  moveOf,
  openOf,
  settleOf,
  timeOutOf,
  withdrawalOf,
} from "../../../support/layer2/scene";

const { Applied, WrongLeaf, WrongAmount, NotAuthorized, WrongTerms, WrongPhase, WrongTime, GameRetired } = RESULT;
const guestsOf = (...guests: readonly number[]): Uint8Array =>
  Uint8Array.from(guests.flatMap((who) => [...addressOf(who)]));
const reopen = async (scene: Scene, at: number, open = openOf()) =>
  (await scene.run([placedAt(at, scene.signed(open))]))[0];

describe("L2 ledger (Solidity and TypeScript): opening, joining and leaving tables", () => {
  it("opens a table only for 2 to 8 players, with turns of at least a minute and a max duration of 100 turns to 90 days", async () => {
    const scene = await Scene.open();
    await scene.consume(scene.gameListing(1n, 1));
    await scene.expectAll([
      [openOf({ balance: 1 }), WrongLeaf],
      [openOf({ game: MARKET }), WrongLeaf],
      [openOf({ game: NEXT }), WrongLeaf],
      [openOf({ players: 1 }), WrongTerms],
      [openOf({ players: 9 }), WrongTerms],
      [openOf({ moveSeconds: 59 }), WrongTerms],
      [openOf({ lifeSeconds: LIFE_SECONDS - 1 }), WrongTerms],
      [openOf({ lifeSeconds: 90 * 86_400 + 1 }), WrongTerms],
      [openOf({ stake: FUNDS + 1n }), WrongAmount],
      [openOf(), NotAuthorized, BOB],
      [openOf({ players: 8, stake: FUNDS, moveSeconds: 60, lifeSeconds: 90 * 86_400 }), Applied],
    ]);
  });

  it("lets players join with a valid signature and enough funds, and leave with a refund until the table is full", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ players: 3, stake: 600n }), { kind: "OpenBalance", account: 3, asset: 1 });
    await scene.expectAll([
      [joinOf({ session: GAME }), WrongLeaf],
      [joinOf({ balance: 3 }), WrongLeaf],
      [joinOf({ balance: NEXT + 1 }), WrongLeaf],
      [joinOf({ balance: 2 }), WrongAmount],
      [joinOf(), NotAuthorized, ALICE],
      [joinOf(), Applied],
      [leaveOf({ session: GAME }), WrongLeaf],
      [leaveOf({ balance: 6 }), WrongPhase],
      [leaveOf({ balance: 0 }), WrongPhase],
      [leaveOf(), NotAuthorized, BOB],
      [leaveOf(), Applied],
    ]);
    const { seats, ...session } = scene.leaf(NEXT, "Session");
    expect(session).to.include({ phase: WAITING, joined: 1 });
    expect(seats).to.deep.equal([{ ...FREE_SEAT, balance: 4, nonce: 1n }, FREE_SEAT, FREE_SEAT]);
    await scene.apply(leaveOf({ balance: 4 }));
    expect([scene.ledger.committedLeaf(NEXT), ...scene.amounts()]).to.deep.equal([undefined, FUNDS, FUNDS]);
    const running = { session: await scene.start() };
    await scene.expectAll([
      [leaveOf(running), WrongPhase],
      [joinOf({ ...running, balance: 6 }), WrongPhase],
    ]);
  });

  it("rejects a replayed SessionLeave after the player has rejoined the table", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ players: 3 }), joinOf());
    const leave = scene.signed(leaveOf({ balance: 4 }));
    expect(await scene.run([leave, scene.signed(joinOf()), leave])).to.deep.equal([Applied, Applied, NotAuthorized]);
  });

  it("refunds the wagers if the game rules revert when the game starts", async () => {
    const scene = await Scene.open();
    // A setup of one byte selects the behaviour of `start`: 2 reverts.
    await scene.apply(openOf({ setup: Uint8Array.of(2) }), joinOf());
    expect([scene.ledger.committedLeaf(NEXT), ...scene.amounts()]).to.deep.equal([undefined, FUNDS, FUNDS]);
  });

  it("lets only invited players join a private table, once per invitation, and lets them rejoin after leaving", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [openOf({ players: 3, guests: guestsOf(BOB) }), WrongTerms],
      [openOf({ guests: guestsOf(BOB, CAROL) }), WrongTerms],
      [openOf({ players: 4, guests: guestsOf(ALICE, BOB, BOB) }), Applied],
      [joinOf({ balance: 6 }), WrongTerms],
      [joinOf(), Applied],
      [joinOf(), Applied],
      [joinOf(), WrongTerms],
      [leaveOf({ balance: 4 }), Applied],
      [joinOf(), Applied],
      [joinOf({ balance: 2 }), Applied],
    ]);
    const { phase, seats, guests } = scene.leaf(NEXT, "Session");
    expect([phase, seats.map(({ guest }) => guest), guests.length]).to.deep.equal([RUNNING, [0, 3, 2, 1], 0]);
  });

  it("rejects opening or joining a table after the signed deadline, even if the transaction was forced before it", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [openOf({ startBy: TIME - 1n }), WrongTime],
      [openOf({ startBy: TIME, players: 3 }), Applied],
      [joinOf({ validUntil: TIME - 1n }), WrongTime],
      [joinOf({ validUntil: TIME }), Applied],
    ]);
    const late = [openOf({ startBy: TIME }), joinOf()];
    const entries = late.map((transaction) => scene.forced(transaction));
    scene.time += 1n;
    expect(
      await scene.run(
        late.map((transaction) => scene.signed(transaction)),
        { entries },
      ),
    ).to.deep.equal(Array(4).fill(WrongTime));
  });

  it("lets anyone refund the wagers of a table that has not started by its deadline", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ startBy: TIME, players: 3 }), joinOf());
    await scene.expectAll([
      [timeOutOf(), WrongTime],
      [settleOf(), WrongPhase],
      [moveOf(), WrongPhase],
    ]);
    scene.time += 1n;
    await scene.apply(timeOutOf());
    expect([scene.ledger.committedLeaf(NEXT), ...scene.amounts()]).to.deep.equal([undefined, FUNDS, FUNDS]);
  });

  it("rejects the last player's join while the batch has L1 queue entries left to process, or is over two minutes behind the queue", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf(), openOf());
    const join = scene.signed(joinOf());
    expect(await scene.run([join], { lag: 121n })).to.deep.equal([WrongTime]);
    expect(await scene.run([join], { entries: [scene.forced(leaveOf())], wanted: 0 })).to.deep.equal([WrongTime]);
    expect(await scene.run([join], { wanted: 1 })).to.deep.equal([Applied, WrongLeaf]);
    expect(await scene.run([scene.signed(joinOf({ session: NEXT + 1 }))], { lag: 120n })).to.deep.equal([Applied]);
  });

  it("accepts forced joins, and joins that do not fill the table, even if the batch is far behind the L1 queue", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ players: 3 }));
    expect(await scene.run([scene.signed(joinOf())], { lag: 3_000n })).to.deep.equal([Applied]);
    const entries = [scene.forced(joinOf()), scene.forced(leaveOf())];
    expect(await scene.run([], { entries, lag: 3_000n })).to.deep.equal([Applied, WrongPhase]);
  });

  it("rejects opening or joining a table of a retired game with GameRetired, but still allows leaving and settling", async () => {
    const scene = await Scene.open();
    await scene.start(scripted("finish", "nothing", [10_000, 0]));
    await scene.apply(openOf());
    const close = { kind: "CloseGame", queuedAt: TIME, game: GAME, gameId: 1n } as const;
    expect(await scene.consume({ ...close, game: MARKET }, { ...close, gameId: 2n }, close)).to.deep.equal([
      WrongLeaf,
      WrongLeaf,
      Applied,
    ]);
    await scene.expectAll([
      [openOf(), GameRetired],
      [joinOf({ session: NEXT + 1 }), GameRetired],
      [leaveOf({ session: NEXT + 1 }), Applied],
      [settleOf(), Applied],
      [{ kind: "CollectFees", leaf: GAME }, Applied],
    ]);
  });

  it("allows new tables again after a retired game is reopened [GAME-7]", async () => {
    const scene = await Scene.open();
    const reopen = { kind: "ReopenGame", queuedAt: TIME, game: GAME, gameId: 1n } as const;
    const wrong = [
      { ...reopen, game: MARKET },
      { ...reopen, gameId: 2n },
    ];
    expect(await scene.consume({ ...reopen, kind: "CloseGame" }, ...wrong)).to.deep.equal([
      Applied,
      WrongLeaf,
      WrongLeaf,
    ]);
    await scene.expectAll([[openOf(), GameRetired]]);
    expect(await scene.consume(reopen, reopen)).to.deep.equal([Applied, Applied]);
    await scene.expectAll([[openOf(), Applied]]);
  });

  it("passes to the game rules the item that each seated player brought, and rejects an item of another account", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [openOf({ item: CAROLS_SWORDS }), WrongLeaf],
      [openOf({ item: ALLOWANCE }), WrongLeaf],
      [openOf({ item: SWORDS, players: 3, setup: Uint8Array.of(0, 0) }), Applied],
      [joinOf({ item: SWORDS }), WrongLeaf],
      [joinOf(), Applied],
      [leaveOf(), Applied],
      [joinOf({ balance: 6, item: CAROLS_SWORDS }), Applied],
      [joinOf({ balance: 2 }), Applied],
    ]);
    expect(hexlify(scene.leaf(NEXT, "Session").state)).to.equal(scripted("nothing", "nothing", [0, 7, 0]));
  });

  it("passes to the game rules the item that the table's creator brought", async () => {
    const scene = await Scene.open();
    const session = await scene.start("0x0000", { item: SWORDS });
    expect(hexlify(scene.leaf(session, "Session").state)).to.equal(scripted("nothing", "nothing", [7, 0]));
  });

  it("starts a table with items if the rules return a game state of the maximum length, 1,024 bytes", async () => {
    const scene = await Scene.open();
    // These rules answer every call with the ABI encoding of 1,024 zero bytes.
    const rules = await scene.twins.installRules(assemble("0x20 PUSH0 MSTORE 0x0400 0x20 MSTORE 0x0440 PUSH0 RETURN"));
    await scene.consume({ kind: "ListGame", queuedAt: TIME, gameId: 2n, rules, asset: 0, rakeBps: 0, callGas: 10_000 });
    const session = await scene.start("0x", { game: NEXT, item: SWORDS });
    expect(scene.leaf(session, "Session").state).to.deep.equal(new Uint8Array(1_024));
  });

  it("lets a joining player bring an item to a table whose creator brought none only if the creator set allowsItems", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [openOf({ allowsItems: 1, setup: Uint8Array.of(0, 0) }), Applied],
      [joinOf({ item: MANY_SWORDS }), Applied],
      [openOf(), Applied],
      [joinOf({ session: NEXT + 1, item: MANY_SWORDS }), WrongTerms],
    ]);
    expect(hexlify(scene.leaf(NEXT, "Session").state)).to.equal(scripted("nothing", "nothing", [0, 7]));
  });

  it("reuses the state tree leaf of a finished table for a new one, and rejects an occupied or never-used leaf", async () => {
    const scene = await Scene.open();
    const session = await scene.start(scripted("finish", "nothing", [10_000, 0]));
    await scene.apply(withdrawalOf());
    for (const at of [1, 2, SWORDS, GAME, MARKET, session, session + 1, session + 2]) {
      expect(await reopen(scene, at), `leaf ${at}`).to.equal(WrongLeaf);
    }
    await scene.apply(settleOf());
    expect(await scene.do(settleOf())).to.equal(WrongLeaf);
    expect(await reopen(scene, 0)).to.equal(undefined);
    expect(await reopen(scene, session, withdrawalOf())).to.equal(undefined);
    expect(await reopen(scene, session)).to.equal(Applied);
    expect([scene.leaf(session, "Session").phase, scene.ledger.nextLeaf]).to.deep.equal([WAITING, session + 2]);
  });

  it("rejects a signed or forced join that was meant for an earlier table in the same state tree leaf", async () => {
    const scene = await Scene.open();
    // Forced without a nonce, and reopened on the same terms: the opening differs all the same.
    await scene.consume(scene.forced(openOf()));
    const forced = scene.forced(joinOf(), TIME + 900n);
    const signed = scene.signed(joinOf());
    await scene.consume(scene.forced(leaveOf()));
    expect(await reopen(scene, NEXT)).to.equal(Applied);
    expect(await scene.run([signed], { entries: [forced] })).to.deep.equal([NotAuthorized, NotAuthorized]);
    expect(await scene.consume(scene.forced(joinOf()))).to.deep.equal([Applied]);
  });

  it("seats a player who wagers the whole balance", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ stake: FUNDS }), joinOf());
    expect(scene.amounts()).to.deep.equal([0n, 0n]);
  });

  it("lets an invited player join even if the table's setup data is crafted to look like a seat that this player already holds", async () => {
    const scene = await Scene.open();
    await scene.apply(
      openOf({ players: 3, guests: guestsOf(BOB, CAROL), setup: new Uint8Array(33).fill(1) }),
      joinOf(),
    );
    expect(scene.leaf(NEXT, "Session").joined).to.equal(2);
  });

  it("does not treat the zero address as an invited player of a private table", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ guests: guestsOf(BOB) }));
    await scene.consume({ kind: "Deposit", queuedAt: TIME, to: NO_ADDRESS, balance: 0, asset: 0, amount: FUNDS });
    expect(await scene.do(joinOf({ balance: NEXT + 2 }))).to.equal(WrongTerms);
  });
});
