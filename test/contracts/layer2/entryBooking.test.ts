import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import { MICROS, WORK_RATES } from "../../../protocol/layer2/batches/batchRateLimiter";
import { HEAVIEST_ENTRY_WORK, workOfChanges } from "../../../protocol/layer2/work";
import { encodeTransaction, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../protocol/layer2/transition/result";
import type { RulesCall, RulesResult } from "../../../protocol/layer2/transition/rulesCall";
import { MAX_PLAYERS } from "../../../protocol/layer2/transition/seats";
import { NEVER, OPEN_TABLE, player, segmentOf } from "../../support/layer2/ledger";
import { HOUR, Layer2, bodyOf, deployRollup } from "../../support/layer2/rollup";

/** A smaller booking would let more entries arrive without a surcharge, which helps a flood to open the posting. */
const MIN_ENTRY_MICROS = 42_518n;
const GAME = 2 * MAX_PLAYERS + 1;
const SESSION = GAME + 1;
const LAST = MAX_PLAYERS - 1;
const LONGEST_STATE = new Uint8Array(1_024).fill(1);

const balanceOf = (seat: number): number => 2 + 2 * seat;

/** Answers for rules whose games have the longest state, are over at once, and pay every player. */
const callRules = ({ call }: RulesCall): RulesResult =>
  call === "outcome" ? { over: true, shareBps: Array<bigint>(MAX_PLAYERS).fill(1_250n) } : { state: LONGEST_STATE };

/** Returns the signed transaction with which a player joins the session. */
function joining(layer2: Layer2, seat: number): Uint8Array {
  const balance = balanceOf(seat);
  const join: Transaction = { kind: "SessionJoin", item: 0, session: SESSION, balance, validUntil: NEVER };
  return bodyOf(layer2, 0, [player(seat).key, join, 0n]).subarray(1);
}

/** Opens a session with eight seats for a game with the highest gas limit, and fills `joined` of them. */
async function openTable(joined: number): Promise<Layer2> {
  const layer2 = new Layer2(await loadFixture(deployRollup));
  for (let seat = 0; seat < MAX_PLAYERS; seat++) await layer2.deposit(seat, 1_000_000n);
  const game = { gameId: 1n, rules: player(9).address, asset: 0, rakeBps: 100, callGas: MAX_CALL_GAS };
  await layer2.enqueue({ kind: "ListGame", queuedAt: 0n, ...game });
  const terms = { stake: 1_000n, players: MAX_PLAYERS, moveSeconds: 60, lifeSeconds: 6_000 };
  const setup = LONGEST_STATE.subarray(0, 255);
  const open: Transaction = { kind: "SessionOpen", ...OPEN_TABLE, balance: balanceOf(0), game: GAME, setup, ...terms };
  await layer2.run([bodyOf(layer2, MAX_PLAYERS + 1, [player(0).key, open, 0n])]);
  const joins = Array.from({ length: joined - 1 }, (_, i) => Uint8Array.from([0, ...joining(layer2, i + 1)]));
  await layer2.run(joins, { callRules });
  await time.increase(2n * HOUR);
  return layer2;
}

/** Forces a transaction that makes one call and pays all seats, and compares its booking with its charge. */
async function expectCovered(layer2: Layer2, transaction: Uint8Array, rules: typeof callRules): Promise<void> {
  const { rollup, stranger } = layer2.fixture;
  await layer2.force(stranger, transaction);
  const booked = (await rollup.queueUntil()) - (await layer2.now()) * MICROS;
  const before = layer2.ledger.work;
  const { state, segments } = await layer2.run([segmentOf(1)], { callRules: rules });
  expect(segments[0]?.results).to.deep.equal([RESULT.Applied]);

  // In a full tree, the same leaves could be far apart, and each would pay for more levels.
  const changes = layer2.lastChanges();
  expect(changes.length).to.be.above(MAX_PLAYERS);
  const apart = changes.map((leaf, i) => ({ ...leaf, index: (i + 4) * 2 ** 28 }));
  const work = state.work - before + BigInt(workOfChanges(apart) - workOfChanges(changes));
  expect(work).to.be.at.most(HEAVIEST_ENTRY_WORK + MAX_CALL_GAS);

  const { batchMicros, blobMicros, segmentMicros, gasPerMicro } = WORK_RATES;
  const partOfBatch = (batchMicros + blobMicros) / (await rollup.MAX_FORCED());
  expect(booked).to.be.at.least(2n * (work / gasPerMicro + segmentMicros + partOfBatch));
}

describe("L1Queue: the processing time that each entry adds to the queue's backlog, at the default rates", () => {
  it("is at least 42,518 microseconds for a deposit, so that a flood of deposits raises the queue fee", async () => {
    const layer2 = new Layer2(await loadFixture(deployRollup));
    const { rollup } = layer2.fixture;
    expect(await rollup.workRates()).to.deep.equal(Object.values(WORK_RATES));
    await layer2.deposit(0, 1n);
    expect((await rollup.queueUntil()) - (await layer2.now()) * MICROS).to.be.at.least(MIN_ENTRY_MICROS);
  });

  for (const kind of ["SessionSettle", "SessionTimeout"] as const) {
    it(`is at least twice the estimated re-execution time of a forced ${kind} that pays eight players`, async () => {
      const layer2 = await openTable(MAX_PLAYERS);
      await expectCovered(layer2, encodeTransaction({ kind, session: SESSION }), callRules);
    });
  }

  it("is at least twice the estimated re-execution time of a forced SessionJoin that fails to start the game and refunds eight players", async () => {
    const layer2 = await openTable(LAST);
    await expectCovered(layer2, joining(layer2, LAST), () => undefined);
  });
});
