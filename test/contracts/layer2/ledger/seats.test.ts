import { expect } from "chai";
import { hexlify } from "ethers";
import { FREE_SEAT, NO_ADDRESS, RUNNING, WAITING } from "../../../../protocol/layer2/ledger/leaves";
import { placedAt } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../../protocol/layer2/transition/result";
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

describe("seats, in Solidity and in TypeScript", () => {
  it("opens tables of two to eight, with turns of a minute or more and a life of a hundred turns to 90 days", async () => {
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

  it("seats two to eight players, who can pay and have signed, and lets them leave until the last has come", async () => {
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

  it("takes no leave again after its player has returned", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ players: 3 }), joinOf());
    const leave = scene.signed(leaveOf({ balance: 4 }));
    expect(await scene.run([leave, scene.signed(joinOf()), leave])).to.deep.equal([Applied, Applied, NotAuthorized]);
  });

  it("gives stakes back where the rules refuse to start", async () => {
    const scene = await Scene.open();
    // A setup of one byte selects the behaviour of `start`: 2 reverts.
    await scene.apply(openOf({ setup: Uint8Array.of(2) }), joinOf());
    expect([scene.ledger.committedLeaf(NEXT), ...scene.amounts()]).to.deep.equal([undefined, FUNDS, FUNDS]);
  });

  it("seats only the named guests, each once, and again after a leave", async () => {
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

  it("opens and joins until the last second that each player has signed, also if it was forced in time", async () => {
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

  it("lets anybody return the stakes of a table that has not started in time", async () => {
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

  it("starts no table before a forced leave: not while entries wait, nor with a queue that is two minutes behind", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf(), openOf());
    const join = scene.signed(joinOf());
    expect(await scene.run([join], { lag: 121n })).to.deep.equal([WrongTime]);
    expect(await scene.run([join], { entries: [scene.forced(leaveOf())], wanted: 0 })).to.deep.equal([WrongTime]);
    expect(await scene.run([join], { wanted: 1 })).to.deep.equal([Applied, WrongLeaf]);
    expect(await scene.run([scene.signed(joinOf({ session: NEXT + 1 }))], { lag: 120n })).to.deep.equal([Applied]);
  });

  it("seats all but the last player, and any forced one, however far the queue is behind", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ players: 3 }));
    expect(await scene.run([scene.signed(joinOf())], { lag: 3_000n })).to.deep.equal([Applied]);
    const entries = [scene.forced(joinOf()), scene.forced(leaveOf())];
    expect(await scene.run([], { entries, lag: 3_000n })).to.deep.equal([Applied, WrongPhase]);
  });

  it("takes no new stakes in a retired game, and lets its tables end", async () => {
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

  it("takes new stakes again in a game that is reopened [GAME-7]", async () => {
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

  it("gives the rules the items that the seated players have shown, each its own", async () => {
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

  it("takes a joiner's item if the opener allows items without showing one, and only then", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [openOf({ allowsItems: 1, setup: Uint8Array.of(0, 0) }), Applied],
      [joinOf({ item: MANY_SWORDS }), Applied],
      [openOf(), Applied],
      [joinOf({ session: NEXT + 1, item: MANY_SWORDS }), WrongTerms],
    ]);
    expect(hexlify(scene.leaf(NEXT, "Session").state)).to.equal(scripted("nothing", "nothing", [0, 7]));
  });

  it("opens a session in the leaf of a closed one, and in none that holds anything or was never used", async () => {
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

  it("refuses a join, forced or signed, of a session that was reopened meanwhile, even by a clock that lags", async () => {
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

  it("seats a guest even if the setup looks like another seat that this guest has taken", async () => {
    const scene = await Scene.open();
    await scene.apply(
      openOf({ players: 3, guests: guestsOf(BOB, CAROL), setup: new Uint8Array(33).fill(1) }),
      joinOf(),
    );
    expect(scene.leaf(NEXT, "Session").joined).to.equal(2);
  });

  it("does not mistake the zero address for a guest after the end of the list", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ guests: guestsOf(BOB) }));
    await scene.consume({ kind: "Deposit", queuedAt: TIME, to: NO_ADDRESS, balance: 0, asset: 0, amount: FUNDS });
    expect(await scene.do(joinOf({ balance: NEXT + 2 }))).to.equal(WrongTerms);
  });
});
