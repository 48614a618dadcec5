import { expect } from "chai";
import { hexlify } from "ethers";
import { LIVE_CALL_GAS } from "../../../protocol/game/live";
import { BatchReplay } from "../../../protocol/layer2/batches/batchReplay";
import type { ExecutedStep } from "../../../protocol/layer2/batches/segment";
import { GUEST_MARK } from "../../../protocol/layer2/guest";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import type { L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import { SCOPE, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import type { RulesCall, RulesResult } from "../../../protocol/layer2/transition/rulesCall";
import { Lock } from "../../../sdk/live/lock";
import { Changes } from "../../../services/indexer/changes";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { describeStep, resultOf } from "../../../services/indexer/layer2/layer2Events";
import { recordResults, recordSeating, type Ending } from "../../../services/indexer/layer2/results";
import { NEVER, OPEN_TABLE, TIME, contextOf, crypto, player, run, segmentOf, sign } from "../../support/layer2/ledger";
import { accountOf, balanceOf } from "../../support/layer2/sequencer";
import { LIVE_TERMS, callerOf, mockLiveCode } from "../../support/live/liveTables";

const GAME_LEAF = 5;
const OWNERS = [0, 1].map((seat) => hexlify(player(seat).address));

describe("Indexer: results of real-time matches", () => {
  let store: IndexerStore;
  let ledger: Ledger;
  let callRules: (call: RulesCall) => RulesResult;

  beforeEach(async () => {
    store = await IndexerStore.open({ sqlite: ":memory:" }, "test", () => undefined);
    ledger = new Ledger(crypto);
    callRules = await callerOf(await mockLiveCode());
    const queued = { queuedAt: TIME, asset: 0 };
    const entries: L1QueueEntry[] = [
      { kind: "Deposit", ...queued, to: player(0).address, balance: 0, amount: 1n },
      { kind: "Deposit", ...queued, to: player(1).address, balance: 0, amount: 1n },
      { kind: "ListGame", ...queued, gameId: 1n, rules: new Uint8Array(20), rakeBps: 0, callGas: LIVE_CALL_GAS },
    ];
    run(ledger, segmentOf(entries.length), entries);
  });
  afterEach(() => store.close());

  /** Executes a transaction, and stores what the indexer finds when it replays it. */
  async function send(seat: number | undefined, transaction: Transaction): Promise<void> {
    const { nonce = 0n } = signingOf({ leaf: (index) => ledger.committedLeaf(index) }, transaction) ?? {};
    const body = segmentOf(
      0,
      seat === undefined ? [transaction] : [transaction, sign(player(seat).key, transaction, nonce, ledger)],
    );
    const replay = new BatchReplay(ledger.state(), (index) => ledger.bytes(index));
    const changes = new Changes();
    const endings: Ending[] = [];
    let shares: readonly bigint[] = [];
    const observe = (step: ExecutedStep): void => {
      const { name, args } = describeStep(replay, step);
      expect(args.result, name).to.equal("Applied");
      recordSeating(changes, args);
      const result = resultOf(replay, name, args, shares);
      if (result !== undefined) endings.push({ ...result, key: result.table, time: Number(TIME) });
    };
    const segment = { body, claimed: new Uint8Array(32) };
    const steps = replay.execute(segment, [], contextOf({ queueTo: ledger.queue }), observe);
    for (let step = steps.next(); step.done !== true;) {
      const response = callRules(step.value);
      if (response !== undefined && "over" in response) shares = response.shareBps;
      step = steps.next(response);
    }
    run(ledger, body, [], {}, callRules);
    await changes.write(store);
    await recordResults(store, endings);
  }

  /**
   * Lets the first player win a free match with a lock of their own, and returns both ratings afterwards.
   * @param meanwhile Runs once the match has started.
   */
  async function winWithOwnLock(meanwhile?: () => Promise<void>): Promise<readonly (number | undefined)[]> {
    const lock = new Lock(2);
    const session = await open(0, lock);
    await join(1, session);
    await meanwhile?.();
    await finish(0, session, lock.verdict([10_000n, 0n]));
    return ratings();
  }

  /** Opens a free table, and returns its leaf index. */
  async function open(signer: number, { seats, setup }: Lock): Promise<number> {
    const session = ledger.nextLeaf;
    const terms = { ...OPEN_TABLE, ...LIVE_TERMS, game: GAME_LEAF, stake: 0n, players: seats, setup };
    await send(signer, { kind: "SessionOpen", balance: balanceOf(signer), ...terms });
    return session;
  }

  const join = (signer: number, session: number): Promise<void> =>
    send(signer, { kind: "SessionJoin", session, balance: balanceOf(signer), item: 0, validUntil: NEVER });

  /** Posts a verdict for a seat, and settles the table. */
  async function finish(signer: number, session: number, move: Uint8Array, seat = signer): Promise<void> {
    await send(signer, { kind: "SessionMove", session, player: seat, move });
    await send(undefined, { kind: "SessionSettle", session });
  }

  const ratings = () => Promise.all(OWNERS.map(async (owner) => (await store.entity("rating", `${owner}:1`))?.rating));
  const seatsOfResults = async () => [...(await store.entitiesUnder("result")).values()].map(({ seats }) => seats);

  function becomeGuest(seat: number): Promise<void> {
    const mark = { key: player(seat).address, asset: GUEST_MARK, budget: 0n };
    const rights = { expiry: NEVER, scope: SCOPE.Games, gameId: 0n };
    return send(seat, { kind: "GrantKey", account: accountOf(seat), slot: 1, ...mark, ...rights });
  }

  for (const [seat, role] of ["winner", "loser"].entries()) {
    it(`gives nobody a rating or tournament points if the ${role} started as a guest, even after removing the mark [GUEST-2]`, async () => {
      await becomeGuest(seat);
      const removeMark = () => send(seat, { kind: "RevokeKey", account: accountOf(seat), slot: 1 });
      expect(await winWithOwnLock(removeMark)).to.deep.equal([undefined, undefined]);
      const kinds = ["points", "pair", "guestGame", "played"] as const;
      const sizes = await Promise.all(kinds.map(async (kind) => (await store.entitiesUnder(kind)).size));
      expect(sizes).to.deep.equal([0, 0, 0, 2]);
    });
  }

  it("rates a game whose loser became a guest after it had started [GUEST-2]", async () => {
    expect(await winWithOwnLock(() => becomeGuest(1))).to.deep.equal([1_516, 1_484]);
  });

  const giveAway = (seat: number, to: Uint8Array): Promise<void> =>
    send(seat, { kind: "ChangeOwner", account: accountOf(seat), to });

  for (const [title, receiver] of Object.entries({ "a stranger": 2, "the winner": 0 })) {
    it(`rates the players who sat down if the loser gives the account to ${title} during the game`, async () => {
      expect(await winWithOwnLock(() => giveAway(1, player(receiver).address))).to.deep.equal([1_516, 1_484]);
      expect((await store.entitiesUnder("rating")).size).to.equal(2);
      expect(await seatsOfResults()).to.deep.equal([OWNERS]);
    });
  }

  it("rates the player who sat down if the account is given away before the game starts", async () => {
    const lock = new Lock(2);
    const session = await open(0, lock);
    await giveAway(0, player(2).address);
    await join(1, session);
    await finish(1, session, lock.verdict([0n, 10_000n]));
    expect(await ratings()).to.deep.equal([1_484, 1_516]);
  });

  it("records the players in the order of their seats after one of them has left and joined again", async () => {
    const lock = new Lock(3);
    const session = await open(0, lock);
    await join(1, session);
    await send(0, { kind: "SessionLeave", session, balance: balanceOf(0) });
    await join(0, session);
    await join(1, session);
    await finish(1, session, lock.verdict([10_000n, 0n, 0n]), 0);
    expect(await seatsOfResults()).to.deep.equal([[OWNERS[1], OWNERS[0], OWNERS[1]]]);
  });

  it("rates three self-made wins between two accounts on one day, and changes no rating for the fourth", async () => {
    expect(await winWithOwnLock()).to.deep.equal([1_516, 1_484]);
    expect(await winWithOwnLock()).to.deep.equal([1_531, 1_469]);
    expect(await winWithOwnLock()).to.deep.equal([1_544, 1_456]);
    expect(await winWithOwnLock()).to.deep.equal([1_544, 1_456]);
    expect((await store.entitiesUnder("points")).size).to.equal(3);
  });
});
