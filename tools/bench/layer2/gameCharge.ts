import { fail } from "node:assert";
import { getBytes, toBeHex } from "ethers";
import { WORK_RATES } from "../../../protocol/layer2/batches/batchRateLimiter";
import { encodeLeaf, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import { encodePosted, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { sequencerSchema } from "../../../relayer/config/sequencerSchema";
import { Assembler } from "../../../relayer/layer2/sequencer/batches/assembler";
import { hardLimits, workLimits } from "../../../relayer/layer2/sequencer/batches/batchLimits";
import { Engine } from "../../../relayer/layer2/sequencer/execution/engine";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import { RulesBookExecutor } from "../../../sdk/rules/rulesExecutor";
import type { Random } from "../../../test/support/random";
import { contextOf, type makeAccounts } from "./transfers";

/** The number of accounts in the state with which a charge is measured. */
export const ACCOUNTS = 1_000_000;
export const PLAYERS = 2;
/** The number of tables that are in use at once. */
const TABLES = 500;
/** The number of full batches that are counted. */
const BATCHES = 8;
const NEVER = 2n ** 40n;
const WEEK_SECONDS = 604_800n;
/** The number of wagers that each player can pay. */
const WAGERS = 1_000n;

type Accounts = Awaited<ReturnType<typeof makeAccounts>>;
/** The moves of one game. */
export type Script = readonly { readonly player: number; readonly move: Uint8Array }[];

interface Table {
  readonly game: number;
  readonly session: number;
  readonly balances: readonly [number, number];
}

/** The fields of `SessionOpen` that describe a table. */
export interface Terms {
  readonly stake: bigint;
  readonly moveSeconds: number;
  readonly lifeSeconds: number;
  readonly allowsItems: number;
  readonly setup: Uint8Array;
  readonly guests: Uint8Array;
}

/** A game's deployed bytecode, the games that its tables play in turn, and the terms of those tables. */
export interface PlayedGame {
  readonly code: Uint8Array;
  readonly callGas: number;
  readonly scripts: readonly Script[];
  readonly terms: Terms;
}

/** The terms of a free table that anyone can join. */
export const FREE_TABLE: Terms = {
  stake: 0n,
  moveSeconds: 60,
  lifeSeconds: 6_000,
  allowsItems: 0,
  setup: new Uint8Array(),
  guests: new Uint8Array(),
};

/** Lists a game, and scatters its players and the free leaves for its sessions over the state tree. */
function plantTables({ ledger, owners }: Accounts, { callGas, terms }: PlayedGame, random: Random): Table[] {
  const rules = getBytes(toBeHex(1, 20));
  const budget = WAGERS * terms.stake;
  const leaves = new Map<number, Uint8Array | undefined>();
  const plant = (leaf: Leaf | undefined): number => {
    const index = 1 + random.below(ledger.nextLeaf - 1);
    if (leaves.has(index)) return plant(leaf);
    leaves.set(index, leaf && encodeLeaf(leaf));
    return index;
  };
  const owner = owners[0] as Uint8Array;
  const key = { address: owner, expiry: NEVER, scope: 4, gameId: 0n, asset: 0, budget, nonce: 0n };
  const player = (): number => {
    const account = plant({ kind: "Account", owner, nonce: 0n, keys: [key] });
    return plant({ kind: "Balance", account, asset: 0, amount: 1n + budget });
  };
  const game = plant({ kind: "Game", gameId: 1n, rules, asset: 0, rakeBps: 0, callGas, fees: 0n, retired: 0 });
  const tables = Array.from({ length: TABLES }, (): Table => ({
    game,
    session: plant(undefined),
    balances: [player(), player()],
  }));
  ledger.revert({ leaves, nextLeaf: ledger.nextLeaf, queue: ledger.queue, work: ledger.work });
  return tables;
}

/** Yields the transactions of one game after another at a table. */
function* transactionsAt(
  { game, session, balances }: Table,
  { scripts, terms }: PlayedGame,
  first: number,
): Generator<Transaction, never> {
  for (let number = first; ; number++) {
    const seat = { signerSlot: 1, item: 0 };
    yield { kind: "SessionOpen", ...seat, ...terms, game, players: PLAYERS, balance: balances[0], startBy: NEVER };
    yield { kind: "SessionJoin", ...seat, session, balance: balances[1], validUntil: NEVER };
    for (const move of scripts[number % scripts.length] as Script) {
      yield { kind: "SessionMove", signerSlot: 1, session, ...move };
    }
    yield { kind: "SessionSettle", session };
  }
}

/** Returns an assembler with the default settings of a sequencer that posts calldata. */
function assemblerOf({ ledger, digests, crypto }: Accounts, rules: RulesBookExecutor): Assembler {
  const { batch, gasMarginPercent } = sequencerSchema.parse({});
  const limits = {
    ...hardLimits("calldata", 0),
    ...workLimits({ rates: WORK_RATES, challengeSeconds: WEEK_SECONDS }),
    transactions: batch.transactions,
    gasMargin: gasMarginPercent,
    ageMs: Infinity,
    ageBehindMs: Infinity,
    emptyAgeMs: Infinity,
  };
  return new Assembler(new Engine(ledger, 0n, { digests, crypto, rules }), limits, () => undefined, {
    isPossible: false,
  });
}

function prepared({ ledger, digests, secrets, sign }: Accounts, transaction: Transaction, { session }: Table) {
  const signing = signingOf(ledger, transaction);
  const leafContext = leafContextOf(ledger, transaction);
  const digest = signing && leafContext && digests.digest(transaction, leafContext, signing);
  const signature = digest && sign(secrets[0] as Uint8Array, digest);
  const signed = { transaction, signature, at: transaction.kind === "SessionOpen" ? session : undefined };
  return { signed, bytes: encodePosted(signed), hash: new Uint8Array() };
}

/**
 * Fills calldata batches with one game by the sequencer's own code, and returns the microseconds that the batch rate
 * limit charges per move. That includes the transactions that open, join and settle the tables.
 */
export async function chargePerMove(accounts: Accounts, played: PlayedGame, random: Random): Promise<number> {
  const { ledger, crypto, digests } = accounts;
  const evm = await createRulesEvm();
  const { code, scripts } = played;
  const executor = new RulesBookExecutor({ rulesAt: async (_, callGas) => new EvmRules(evm, code, callGas) });
  const tables = plantTables(accounts, played, random);
  const games = tables.map((table, i) => ({ table, transactions: transactionsAt(table, played, i) }));
  const assembler = assemblerOf(accounts, executor);
  const { time } = contextOf(crypto, digests);
  const begin = () =>
    assembler.begin({ number: assembler.engine.sealed + 1n, time, queueTime: time, movesHalt: NO_HALT, entries: [] });
  // Returns undefined if the batch is full.
  const add = async (table: Table, transaction: Transaction) => {
    const execution = await assembler.add(prepared(accounts, transaction, table));
    if (execution !== undefined && execution.result !== RESULT.Applied) fail(`${transaction.kind} was rejected`);
    return execution;
  };
  const addInAnyBatch = async (table: Table, transaction: Transaction, onSealed: (segments: number) => void) => {
    if ((await add(table, transaction)) !== undefined) return;
    onSealed(assembler.seal().segments.length);
    await begin();
    await add(table, transaction);
  };

  // Bring the tables to random points of their games, so that every batch has the usual mix of transaction types.
  await begin();
  for (const [i, { table, transactions }] of games.entries()) {
    const steps = random.below((scripts[i % scripts.length] as Script).length + 3);
    for (let step = 0; step < steps; step++) await addInAnyBatch(table, transactions.next().value, () => undefined);
  }
  assembler.seal();
  await begin();

  const before = ledger.work;
  const totals = { batches: 0, segments: 0, moves: 0, work: 0n };
  const count = (segments: number): void => {
    totals.batches += 1;
    totals.segments += segments;
    totals.work = ledger.work - before;
  };
  for (let turn = 0; totals.batches < BATCHES; turn++) {
    const { table, transactions } = games[turn % TABLES] as (typeof games)[number];
    const transaction = transactions.next().value;
    await addInAnyBatch(table, transaction, count);
    if (transaction.kind === "SessionMove" && totals.batches < BATCHES) totals.moves += 1;
  }
  assembler.seal();
  const { batchMicros, segmentMicros, gasPerMicro } = WORK_RATES;
  const data = BigInt(totals.batches) * batchMicros + BigInt(totals.segments) * segmentMicros;
  return Number(data + totals.work / gasPerMicro) / totals.moves;
}
