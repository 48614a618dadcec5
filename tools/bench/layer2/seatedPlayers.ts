import { fail } from "node:assert";
import { getBytes, hexlify, toBeHex } from "ethers";
import { artifacts } from "hardhat";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { MICROS, WORK_RATES } from "../../../protocol/layer2/batches/batchRateLimiter";
import { encodeLeaf, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import { encodePosted, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { sequencerSchema } from "../../../relayer/config/configSchema";
import { Assembler } from "../../../relayer/layer2/sequencer/batches/assembler";
import { hardLimits, workLimits } from "../../../relayer/layer2/sequencer/batches/batchLimits";
import { Engine } from "../../../relayer/layer2/sequencer/execution/engine";
import { botMove } from "../../../sdk/bots/botMove";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import { ANYONE, type Rules } from "../../../sdk/rules/rules";
import { RulesBookExecutor } from "../../../sdk/rules/rulesExecutor";
import { Random } from "../../../test/support/random";
import { CELLS, MOVE_MS } from "../tables/game";
import { contextOf, makeAccounts } from "./transfers";

const ACCOUNTS = 1_000_000;
const PLAYERS = 2;
/** The number of tables that are in use at once. */
const TABLES = 500;
/** The number of full batches that are counted. */
const BATCHES = 8;
/** The number of different games of each sample, which the tables take in turn. */
const SCRIPTS = 16;
const MAX_MOVES = 1_000;
const NEVER = 2n ** 40n;
const WEEK_SECONDS = 604_800n;
/** The samples that are played on layer 2, with the paths by which their bots know them. */
const SAMPLES = {
  TicTacToe: "tic-tac-toe",
  RockPaperScissors: "rock-paper-scissors",
  LiarsDice: "liars-dice",
  Heist: "heist",
} as const;

type Sample = keyof typeof SAMPLES;
type Accounts = Awaited<ReturnType<typeof makeAccounts>>;
/** The moves of one game. */
type Script = readonly { readonly player: number; readonly move: Uint8Array }[];

interface Table {
  readonly game: number;
  readonly session: number;
  readonly balances: readonly [number, number];
}

/** Lets two bots play a game to its end. */
async function botScript(path: string, rules: Rules, random: Random): Promise<Script> {
  const script: Script[number][] = [];
  const notes: (string | null)[] = [null, null];
  let state = (await rules.start(new Uint8Array(), BigInt(PLAYERS))) ?? fail(`${path} did not start`);
  for (let attempt = 0; attempt < MAX_MOVES; attempt++) {
    if ((await rules.outcome(state, BigInt(PLAYERS)))?.over === true) return script;
    const seat = attempt % PLAYERS;
    const turn = await rules.turn(state);
    const canPlay = turn === ANYONE || turn === BigInt(seat);
    const position = { seat, seats: PLAYERS, state: hexlify(state), note: notes[seat] ?? null, canPlay };
    const options = { path, rules, level: "medium", random: () => random.below(2 ** 30) / 2 ** 30 } as const;
    const made = await botMove(position as Parameters<typeof botMove>[0], options);
    if (made === undefined) continue;
    const move = getBytes(made.move);
    state = (await rules.play(state, BigInt(seat), move)) ?? fail(`a bot made an illegal move in ${path}`);
    notes[seat] = made.note ?? notes[seat] ?? null;
    script.push({ player: seat, move });
  }
  return fail(`a game of ${path} did not end`);
}

async function scriptsOf(sample: Sample, rules: Rules, random: Random): Promise<readonly Script[]> {
  if (sample === "TicTacToe") return [CELLS.map((cell, i) => ({ player: i % PLAYERS, move: Uint8Array.of(cell) }))];
  const scripts: Script[] = [];
  while (scripts.length < SCRIPTS) scripts.push(await botScript(SAMPLES[sample], rules, random));
  return scripts;
}

/** Lists a game, and scatters its players and the free leaves for its sessions over the state tree. */
function plantTables({ ledger, owners }: Accounts, rules: Uint8Array, callGas: number, random: Random): Table[] {
  const leaves = new Map<number, Uint8Array | undefined>();
  const plant = (leaf: Leaf | undefined): number => {
    const index = 1 + random.below(ledger.nextLeaf - 1);
    if (leaves.has(index)) return plant(leaf);
    leaves.set(index, leaf && encodeLeaf(leaf));
    return index;
  };
  const owner = owners[0] as Uint8Array;
  const key = { address: owner, expiry: NEVER, scope: 4, gameId: 0n, asset: 0, budget: 0n, nonce: 0n };
  const player = (): number => {
    const account = plant({ kind: "Account", owner, nonce: 0n, keys: [key] });
    return plant({ kind: "Balance", account, asset: 0, amount: 1n });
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

/** Yields the transactions of one free game after another at a table. */
function* transactionsAt(
  { game, session, balances }: Table,
  scripts: readonly Script[],
  first: number,
): Generator<Transaction, never> {
  const none = new Uint8Array();
  const terms = { game, stake: 0n, players: PLAYERS, moveSeconds: 60, lifeSeconds: 6_000, setup: none, guests: none };
  for (let number = first; ; number++) {
    const seat = { signerSlot: 1, item: 0 };
    yield { kind: "SessionOpen", ...seat, ...terms, balance: balances[0], allowsItems: 0, startBy: NEVER };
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
  return new Assembler(new Engine(ledger, 0n, { digests, crypto, rules }), limits, () => undefined);
}

function prepared({ ledger, digests, secrets, sign }: Accounts, transaction: Transaction, { session }: Table) {
  const signing = signingOf(ledger, transaction);
  const leafContext = leafContextOf(ledger, transaction);
  const digest = signing && leafContext && digests.digest(transaction, leafContext, signing);
  const signature = digest && sign(secrets[0] as Uint8Array, digest);
  const signed = { transaction, signature, at: transaction.kind === "SessionOpen" ? session : undefined };
  return { signed, bytes: encodePosted(signed), hash: new Uint8Array() };
}

/** Fills batches with games of one sample, and returns the microseconds that they are charged per move. */
async function chargePerMove(accounts: Accounts, sample: Sample, random: Random): Promise<number> {
  const { ledger, crypto, digests } = accounts;
  const evm = await createRulesEvm();
  const code = getBytes((await artifacts.readArtifact(sample)).deployedBytecode);
  const scripts = await scriptsOf(sample, new EvmRules(evm, code, SAMPLE_CALL_GAS[sample]), random);
  const executor = new RulesBookExecutor({ rulesAt: async (_, callGas) => new EvmRules(evm, code, callGas) });
  const tables = plantTables(accounts, getBytes(toBeHex(1, 20)), SAMPLE_CALL_GAS[sample], random);
  const games = tables.map((table, i) => ({ table, transactions: transactionsAt(table, scripts, i) }));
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

/**
 * Calculates how many players of each sample game one rollup seats, if every table makes one move in `MOVE_MS`. The
 * sequencer's own code fills calldata batches with real games among a million accounts, with its default gas margin.
 */
export async function seatedPlayers(): Promise<Record<string, unknown>> {
  const accounts = await makeAccounts(ACCOUNTS, 1);
  const random = new Random(1);
  const bySample: Partial<Record<Sample, number>> = {};
  for (const sample of Object.keys(SAMPLES) as Sample[]) {
    const movesPerSecond = Number(MICROS) / (await chargePerMove(accounts, sample, random));
    bySample[sample] = Math.floor((PLAYERS * movesPerSecond * MOVE_MS) / 1_000);
  }
  return { seatedPlayers: bySample.TicTacToe, seatedPlayersBySample: bySample };
}
