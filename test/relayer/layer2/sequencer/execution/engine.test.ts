import { expect } from "chai";
import { ENTRY_WORK } from "../../../../../protocol/layer2/work";
import { Ledger } from "../../../../../protocol/layer2/ledger/ledger";
import {
  LIMIT_STEP,
  readSigned,
  type PostedTransaction,
  type Transaction,
} from "../../../../../protocol/layer2/transactions/transactions";
import { signingOf } from "../../../../../protocol/layer2/transactions/signing";
import { NO_HALT } from "../../../../../protocol/layer2/transition/gameClock";
import { RESULT } from "../../../../../protocol/layer2/transition/result";
import { WireReader } from "../../../../../protocol/layer2/wireFormat";
import { Engine, type RulesPort } from "../../../../../relayer/layer2/sequencer/execution/engine";
import { NEVER, OPEN_TABLE, digests } from "../../../../support/layer2/ledger";
import { MemoryChain, balanceOf, crypto, fund, listGame, player, signed } from "../../../../support/layer2/sequencer";
import { Random } from "../../../../support/random";

const PLAYERS = 12;
const GAME = 2 * PLAYERS + 1;
const SESSION = GAME + 1;
const GAS_USED = 1_600;
const TERMS = { stake: 0n, players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };

/** Rules whose calls need `GAS_USED` gas, and whose next state is the move. */
const rules: RulesPort = {
  execute: async (call, meter) => {
    meter.used += BigInt(Math.min(GAS_USED, call.callGas));
    if (call.callGas < GAS_USED) return undefined;
    return { state: call.call === "play" ? call.move : new Uint8Array() };
  },
};

describe("Sequencer Engine: work (execution cost) accounting", () => {
  let engine: Engine;

  function sign(who: number, transaction: Transaction): PostedTransaction {
    const { ledger } = engine;
    const { nonce } = signingOf(ledger, transaction)!;
    const bytes = signed(transaction, who, nonce, { committedLeaf: (index) => ledger.leaf(index) });
    return readSigned(new WireReader(bytes))!;
  }

  const moving = (move: Uint8Array): PostedTransaction =>
    sign(0, { kind: "SessionMove", session: SESSION, player: 0, move });

  /** Opens a batch that funds the players and starts a table. */
  beforeEach(async () => {
    const chain = new MemoryChain();
    fund(chain, PLAYERS);
    listGame(chain);
    const { time, entries } = chain;
    engine = new Engine(new Ledger(crypto), 0n, { digests, crypto, rules });
    engine.begin({ number: 1n, time, queueTime: time, movesHalt: NO_HALT, entries });
    await engine.consume(entries.length);
    await engine.execute(sign(0, { kind: "SessionOpen", ...OPEN_TABLE, balance: balanceOf(0), game: GAME, ...TERMS }));
    await engine.execute(
      sign(1, { kind: "SessionJoin", session: SESSION, balance: balanceOf(1), item: 0, validUntil: NEVER }),
    );
  });

  it("never underestimates the work of a segment with L1 queue entries before the segment is sealed", () => {
    const { work } = engine;
    const { state } = engine.seal();
    expect(state.work).to.be.within(PLAYERS * ENTRY_WORK, work);
  });

  it("never underestimates a segment's work, and is exact for a segment with a single transaction", async () => {
    const random = new Random(1);
    const next = (): PostedTransaction => {
      const who = random.below(PLAYERS);
      const from = balanceOf(who);
      const kind = random.below(3);
      if (kind === 0) return moving(new Uint8Array(random.below(200)));
      if (kind === 1) return sign(who, { kind: "TransferToNew", from, to: player(40 + who).address, amount: 1n });
      return sign(who, { kind: "Transfer", from, to: balanceOf((who + 1 + random.below(3)) % PLAYERS), amount: 1n });
    };
    engine.cut();
    for (let segment = 0; segment < 24; segment++) {
      const count = 1 + (segment % 6);
      let bound = engine.work;
      for (let i = 0; i < count; i++) {
        const execution = await engine.execute(next(), { gasMargin: 50 });
        expect(execution.result).to.equal(RESULT.Applied);
        bound += BigInt(execution.work);
      }
      expect(engine.work).to.equal(bound);
      engine.cut();
      const { work } = engine.ledger.state();
      if (count === 1) expect(work).to.equal(bound);
      else expect(work).to.be.at.most(bound);
    }
  });

  it("rejects a replayed transaction whose gas limit is too low, and charges no work for it [WORK-4]", async () => {
    await engine.execute(sign(2, { kind: "SessionOpen", ...OPEN_TABLE, balance: balanceOf(2), game: GAME, ...TERMS }));
    const session = SESSION + 1;
    // A join is applied even if `start` has no result.
    const join = sign(3, { kind: "SessionJoin", session, balance: balanceOf(3), item: 0, validUntil: NEVER });
    const { work } = engine;
    const tooLow = await engine.replay({ ...join, gasLimit: GAS_USED - LIMIT_STEP });
    expect(tooLow.result).to.equal(RESULT.RulesRejected);
    expect(engine.work).to.equal(work);
    const enough = await engine.replay({ ...join, gasLimit: GAS_USED });
    expect(enough.result).to.equal(RESULT.Applied);
  });
});
