import { expect } from "chai";
import { hexlify } from "ethers";
import { LIVE_CALL_GAS } from "../../../protocol/game/live";
import { BatchReplay } from "../../../protocol/layer2/batches/batchReplay";
import type { ExecutedStep } from "../../../protocol/layer2/batches/segment";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import type { L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import type { Transaction } from "../../../protocol/layer2/transactions/transactions";
import type { RulesCall, RulesResult } from "../../../protocol/layer2/transition/rulesCall";
import { Lock } from "../../../sdk/live/lock";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { describeStep, resultOf } from "../../../services/indexer/layer2/layer2Events";
import { recordResults, type Ending } from "../../../services/indexer/layer2/results";
import { NEVER, OPEN_TABLE, TIME, contextOf, crypto, player, run, segmentOf, sign } from "../../support/layer2/ledger";
import { balanceOf } from "../../support/layer2/sequencer";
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

  function send(seat: number, transaction: Transaction): void {
    const { nonce = 0n } = signingOf({ leaf: (index) => ledger.committedLeaf(index) }, transaction) ?? {};
    run(ledger, segmentOf(0, [transaction, sign(player(seat).key, transaction, nonce, ledger)]), [], {}, callRules);
  }

  /** Replays the settlement of a session as the indexer does, and returns the result that it finds. */
  function replaySettlement(session: number): Ending {
    const replay = new BatchReplay(ledger.state(), (index) => ledger.bytes(index));
    let shares: readonly bigint[] = [];
    let result: ReturnType<typeof resultOf>;
    const observe = (step: ExecutedStep): void => {
      const { name, args } = describeStep(replay, step);
      result = resultOf(replay, name, args, shares);
    };
    const segment = { body: segmentOf(0, [{ kind: "SessionSettle", session }]), claimed: new Uint8Array(32) };
    const steps = replay.execute(segment, [], contextOf({ queueTo: ledger.queue }), observe);
    for (let step = steps.next(); step.done !== true;) {
      const response = callRules(step.value);
      if (response !== undefined && "over" in response) shares = response.shareBps;
      step = steps.next(response);
    }
    return { ...result!, key: `${session}`, time: Number(TIME) };
  }

  /** Lets the first player win a free match with a lock of their own, and returns both ratings afterwards. */
  async function winWithOwnLock(): Promise<readonly (number | undefined)[]> {
    const lock = new Lock(2);
    const session = ledger.nextLeaf;
    const terms = { ...OPEN_TABLE, ...LIVE_TERMS, game: GAME_LEAF, stake: 0n, players: 2, setup: lock.setup };
    send(0, { kind: "SessionOpen", balance: balanceOf(0), ...terms });
    send(1, { kind: "SessionJoin", session, balance: balanceOf(1), item: 0, validUntil: NEVER });
    send(0, { kind: "SessionMove", session, player: 0, move: lock.verdict([10_000n, 0n]) });
    await recordResults(store, [replaySettlement(session)]);
    return Promise.all(OWNERS.map(async (owner) => (await store.entity("rating", `${owner}:1`))?.rating));
  }

  it("rates three self-made wins between two accounts on one day, and changes no rating for the fourth", async () => {
    expect(await winWithOwnLock()).to.deep.equal([1_516, 1_484]);
    expect(await winWithOwnLock()).to.deep.equal([1_531, 1_469]);
    expect(await winWithOwnLock()).to.deep.equal([1_544, 1_456]);
    expect(await winWithOwnLock()).to.deep.equal([1_544, 1_456]);
    expect((await store.entitiesUnder("points")).size).to.equal(3);
  });
});
