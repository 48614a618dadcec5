import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { getBytes, hexlify } from "ethers";
import {
  decodeL1QueueEntry,
  encodeL1QueueEntry,
  forcedBytes,
  type L1QueueEntry,
} from "../../protocol/layer2/transactions/l1QueueEntries";
import { FREE_SEAT, encodeLeaf, type Leaf } from "../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../protocol/layer2/ledger/ledger";
import { NO_HALT } from "../../protocol/layer2/transition/gameClock";
import {
  LIMIT_STEP,
  TRANSACTIONS,
  encodeSigned,
  encodeTransaction,
  limitedTo,
  placedAt,
  type LeafContext,
  type Transaction,
  type TransactionKind,
} from "../../protocol/layer2/transactions/transactions";
import { signingOf } from "../../protocol/layer2/transactions/signing";
import { LedgerTree } from "../../protocol/layer2/ledger/tree";
import { RulesBookExecutor } from "../../sdk/rules/rulesExecutor";
import { SdkError } from "../../sdk/errors";
import { EvmRules, createRulesEvm } from "../../sdk/rules/evmRules";
import {
  DOMAIN,
  NEVER,
  OPEN_TABLE,
  TIME,
  crypto,
  digests,
  player,
  sign,
  signInContext,
} from "../../test/support/layer2/ledger";
import type { GeneratedSegment } from "../../test/support/layer2/segmentBody";
import { PLAYERS, SegmentGenerator, scriptedGame } from "../../test/support/layer2/segmentGenerator";
import { lowestLimit, traceSegment } from "../../test/support/layer2/tracedSegment";
import { Random } from "../../test/support/random";

/**
 * Writes the test vectors in `test/vectors/ledger`: L2 transactions, leaves, trees, L1 queue entries and segments, as
 * the TypeScript implementation encodes them. The tests of both the TypeScript and the Solidity implementation read
 * them. After changing a format or a constant of the work counter, run `npm run snapshot -- vectors` and review the
 * diff.
 */
const FOLDER = resolve(__dirname, "../../test/vectors/ledger");
const RULES = getBytes("0x00000000000000000000000000000000000a11ce");
const SEGMENTS = 20;

/** Converts bytes to 0x hex and bigints to decimal strings. */
function readable(value: unknown): unknown {
  if (value instanceof Uint8Array) return hexlify(value);
  if (typeof value === "bigint") return value.toString();
  if (Array.isArray(value)) return value.map(readable);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, readable(part)]));
}

function write(name: string, content: unknown): void {
  const file = join(FOLDER, `${name}.json`);
  const text = `${JSON.stringify(readable(content), null, 2)}\n`;
  if (!process.argv.includes("--check")) return writeFileSync(file, text);
  if (readFileSync(file, "utf8") === text) return;
  console.log(`${file} differs`);
  process.exitCode = 1;
}

/** Returns a `LeafContext` with arbitrary values for the fields that a transaction kind uses. */
function someLeafContext(kind: TransactionKind): LeafContext {
  const some: LeafContext = {
    receiver: player(2).address,
    asset: 3,
    id: (1n << 255n) + 7n,
    gameId: 9n,
    rules: RULES,
    rakeBps: 250,
    stake: (1n << 127n) + 1n,
    players: 3,
    moveSeconds: 7_200,
    lifeSeconds: 720_000,
    setup: Uint8Array.of(5, 0, 5),
    opening: (1n << 254n) + 5n,
    seller: player(6).address,
    items: new Uint8Array(64).fill(3),
    feeBps: 125,
    startBy: 1_800_000_600n,
    guests: player(5).address,
  };
  return Object.fromEntries(
    Object.keys(TRANSACTIONS[kind].leafContext).map((name) => [name, some[name]]),
  ) as LeafContext;
}

function transactions(): readonly unknown[] {
  const key = player(3).address;
  const to = player(4).address;
  const all: { readonly [Kind in TransactionKind]: Omit<Extract<Transaction, { kind: Kind }>, "kind"> } = {
    Transfer: { signerSlot: 4, from: 2, to: 4_294_967_295, amount: 1_230_000_000_000_000_000n },
    TransferToNew: { from: 7, to, amount: 34_359_738_367n * 10n ** 27n },
    OpenBalance: { account: 1, asset: 65_536 },
    Withdraw: { from: 2, amount: (1n << 128n) - 1n, receiver: to, fee: 10n ** 15n, fillDeadline: 1_800_021_600n },
    ItemMint: { allowance: 9, to: 1, amount: (1n << 64n) - 1n },
    ItemTransfer: { item: 10, to: 3, into: 0, amount: 1n },
    ItemBurn: { item: 10, amount: 12_345_678_901n },
    ChangeOwner: { account: 1, to },
    ItemWithdraw: { item: 10, amount: 3n, receiver: to },
    GrantKey: { account: 1, slot: 2, key, expiry: 1_800_000_000n, scope: 5, gameId: 9n, asset: 3, budget: 10n ** 18n },
    RevokeKey: { signerSlot: 2, account: 1, slot: 2 },
    SessionOpen: {
      balance: 2,
      game: 5,
      stake: 100n,
      players: 8,
      moveSeconds: 7_200,
      lifeSeconds: 7_776_000,
      setup: Uint8Array.from({ length: 255 }, (_, i) => i),
      item: 10,
      allowsItems: 1,
      startBy: 1_800_000_600n,
      guests: new Uint8Array(140).fill(7),
    },
    SessionJoin: { session: 6, balance: 4, item: 0, validUntil: 1_800_000_060n },
    SessionLeave: { session: 6, balance: 4 },
    SessionMove: { signerSlot: 1, session: 6, player: 0, move: new Uint8Array() },
    SessionTimeout: { session: 6 },
    SessionSettle: { session: 4_294_967_295 },
    CollectFees: { leaf: 5 },
    ItemOffer: { item: 10, amount: 2n, receive: 2, market: 12, price: 10n ** 18n, until: 1_800_000_000n, buyer: to },
    ItemBuy: { item: 10, into: 0, amount: 2n, pay: 4, price: 10n ** 18n, validUntil: 1_800_000_060n },
    GiveSeat: { session: 6, player: 1, slot: 3 },
  };
  return Object.entries(all).map(([kind, fields], number) => {
    const transaction = { kind, ...fields } as Transaction;
    const nonce = number === 0 ? (1n << 64n) - 1n : BigInt(number);
    const signerAccount = { holder: 4_294_967_294 - number, owner: player(7).address, nonce };
    const bytes = encodeTransaction(transaction);
    // Transactions without signatures have no digest.
    const { signed } = TRANSACTIONS[transaction.kind];
    const leafContext = someLeafContext(transaction.kind);
    return {
      transaction,
      bytes,
      ...(signed && { leafContext, signerAccount, digest: digests.digest(transaction, leafContext, signerAccount) }),
    };
  });
}

function leaves(): readonly unknown[] {
  const owner = player(0).address;
  const address = player(1).address;
  const receiver = player(2).address;
  const key = { address, expiry: 1_900_000_000n, scope: 5, gameId: 9n, asset: 3, budget: 10n ** 18n, nonce: 8n };
  const offer = { amount: 2n, receive: 2, market: 12, feeBps: 250, price: 9n, until: 1_800_000_000n };
  const market = { id: 1n << 200n, asset: 1, royaltyBps: 1_000, feeBps: 250, royalties: 40n, fees: 10n };
  const seat = { balance: 2, key: address, guest: 0, nonce: 7n };
  const session = {
    game: 5,
    stake: 10n ** 18n,
    players: 3,
    joined: 2,
    phase: 0,
    moveSeconds: 7_200,
    lifeSeconds: 720_000,
    deadline: 0n,
    endsBy: 0n,
    opening: (1n << 255n) + 6n,
    startBy: 1_800_000_600n,
    extensions: 0,
    seats: [seat, { ...seat, balance: 4, guest: 2 }, FREE_SEAT],
    state: Uint8Array.of(1, 2, 3),
    guests: Uint8Array.of(...owner, ...receiver),
    items: [1n << 200n, 0n],
  };
  const finished = {
    players: 2,
    phase: 1,
    deadline: 1_800_007_200n,
    endsBy: 1_800_000_900n,
    extensions: 3,
    seats: session.seats.slice(0, 2),
    guests: new Uint8Array(),
    items: [],
  };
  const all: readonly Leaf[] = [
    { kind: "Account", owner, nonce: 0n, keys: [] },
    { kind: "Account", owner, nonce: 5n, keys: [key, { ...key, address: receiver, scope: 2, gameId: 0n }] },
    { kind: "Balance", account: 1, asset: 70_000, amount: (1n << 128n) - 1n },
    { kind: "Item", account: 1, id: (1n << 256n) - 2n, amount: 1n },
    { kind: "Item", account: 1, id: 3n, amount: 5n, offer: { ...offer, buyer: receiver, signer: address } },
    { kind: "Allowance", account: 4_000_000_000, id: 3n, amount: (1n << 64n) - 1n },
    { kind: "Game", gameId: 12n, rules: RULES, asset: 1, rakeBps: 1_000, callGas: 1_000_000, fees: 77n, retired: 1 },
    { kind: "Session", ...session },
    {
      kind: "Exit",
      owner,
      asset: 0,
      amount: 10n ** 20n,
      receiver,
      fee: 10n ** 15n,
      account: 1,
      nonce: 4n,
      fillDeadline: 1_800_021_600n,
    },
    { kind: "ItemExit", owner, id: 1n << 200n, amount: 9n, receiver },
    { kind: "FeeExit", gameId: 12n, asset: 1, amount: 10n },
    { kind: "FinishedSession", ...session, ...finished },
    { kind: "Market", ...market },
    { kind: "MarketExit", ...market },
  ];
  return all.map((leaf) => ({ leaf, bytes: encodeLeaf(leaf), hash: crypto.keccak256(encodeLeaf(leaf)) }));
}

function trees(): readonly unknown[] {
  return [1, 2, 3].map((seed) => {
    const random = new Random(seed);
    const tree = new LedgerTree(crypto.keccak256);
    const set = Array.from({ length: 5 + 20 * seed }, (_, i) => ({ index: i + 1, hash: random.bytes(32) }));
    for (const { index, hash } of set) tree.set(index, hash);
    const root = tree.root();
    const proofs = [[1], [1, 2, 3], [4, 9, set.length, set.length + 1], [7, 4_294_967_294]].map((indices) => {
      const older = indices.map((index) => set[index - 1]?.hash ?? new Uint8Array(32));
      return { indices, leaves: older, siblings: tree.prove(indices) };
    });
    return { leaves: set, root, proofs };
  });
}

/** Returns the code of the scripted rules, and an executor that has it at the address `RULES`. */
async function scriptedRules(): Promise<{ readonly code: string; readonly book: RulesBookExecutor }> {
  const path = resolve(__dirname, "../../artifacts/contracts/mocks/ScriptedGameMock.sol/ScriptedGameMock.json");
  const { deployedBytecode } = JSON.parse(readFileSync(path, "utf8")) as { deployedBytecode: string };
  const evm = await createRulesEvm();
  const code = getBytes(deployedBytecode);
  const book = new RulesBookExecutor({
    rulesAt: async (address, callGas) => {
      if (address !== hexlify(RULES)) throw new SdkError("RULES_MISSING", { context: { address } });
      return new EvmRules(evm, code, callGas);
    },
  });
  return { code: deployedBytecode, book };
}

/** Executes and commits a segment. Its vector includes the results that the game rules returned. */
async function vectorOf(ledger: Ledger, segment: GeneratedSegment, book: RulesBookExecutor) {
  const run = await traceSegment(ledger, segment, { digests, crypto }, book);
  const { root, nextLeaf, queue, work } = ledger.state();
  const { time, queueTime, queueTo, movesHalt } = run.context;
  const witness = ledger.witness();
  ledger.commit(run.queue);
  return {
    before: { root, nextLeaf, queue, work },
    context: { time, queueTime, queueTo, movesHalt },
    body: run.body,
    witness: {
      indices: witness.leaves.map(({ index }) => index),
      leaves: witness.leaves.map(({ bytes }) => bytes),
      siblings: witness.siblings,
      entries: run.read,
    },
    answers: run.steps.flatMap(({ calls }) => calls.map(({ answer }) => answer ?? null)),
    results: [...run.entries, ...run.transactions],
    after: ledger.state(),
  };
}

type SegmentVector = Awaited<ReturnType<typeof vectorOf>>;

/** Generates consecutive segments of one ledger. Each starts with the forbidden bit cleared, or now and then set. */
async function segments(book: RulesBookExecutor): Promise<readonly SegmentVector[]> {
  const ledger = new Ledger(crypto);
  const generator = new SegmentGenerator(
    new Random(11),
    ledger,
    [scriptedGame(RULES)],
    (number, transaction, leafContext, signerAccount) =>
      signInContext(PLAYERS[number]!.key, transaction, leafContext, signerAccount),
    (draft) => traceSegment(ledger, draft, { digests, crypto }, book),
  );
  const vectors: SegmentVector[] = [];
  for (let number = 0; number < SEGMENTS; number++) vectors.push(await vectorOf(ledger, await generator.next(), book));
  return vectors;
}

/** Returns named, consecutive segments of one ledger that show the work counter, gas limits and the forbidden bit. */
async function workSegments(book: RulesBookExecutor): Promise<readonly unknown[]> {
  const ledger = new Ledger(crypto);
  const { address: owner, key } = player(0);
  const callGas = 100_000;
  const empty = { wanted: 0, entries: [], parts: [], time: TIME, queueTime: TIME, movesHalt: NO_HALT, leftBehind: 0 };
  const vectors: unknown[] = [];
  const add = async (name: string, segment: Partial<GeneratedSegment>): Promise<void> => {
    const wanted = segment.entries?.length ?? 0;
    vectors.push({ name, ...(await vectorOf(ledger, { ...empty, wanted, ...segment }, book)) });
  };
  const post = (name: string, part: Uint8Array): Promise<void> => add(name, { parts: [part] });
  const force = (name: string, body: Uint8Array): Promise<void> =>
    add(name, { entries: [encodeL1QueueEntry({ kind: "Forced", queuedAt: TIME, sender: owner, body })] });
  const signed = (transaction: Transaction): Uint8Array => {
    const nonce = signingOf({ leaf: (index) => ledger.committedLeaf(index) }, transaction)?.nonce ?? 0n;
    return encodeSigned({ transaction, signature: sign(key, transaction, nonce, ledger) });
  };
  /** Returns a transaction with the lowest gas limit that is enough for it, changed by some steps. */
  const tight = async (transaction: Transaction, steps = 0): Promise<Uint8Array> => {
    const part = signed(transaction);
    const run = await traceSegment(ledger, { ...empty, parts: [part] }, { digests, crypto }, book);
    return limitedTo(lowestLimit(run.steps.flatMap(({ calls }) => calls)) + steps * LIMIT_STEP, part);
  };

  const deposit = encodeL1QueueEntry({ kind: "Deposit", queuedAt: TIME, to: owner, balance: 0, asset: 0, amount: 99n });
  const terms = { gameId: 1n, rules: RULES, asset: 0, rakeBps: 500, callGas };
  const listing = encodeL1QueueEntry({ kind: "ListGame", queuedAt: TIME, ...terms });
  const table = { stake: 10n, players: 2, moveSeconds: 3_600, lifeSeconds: 360_000, setup: new Uint8Array() };
  const open: Transaction = { kind: "SessionOpen", balance: 2, game: 5, ...table, ...OPEN_TABLE };
  const joining: Transaction = { kind: "SessionJoin", session: 6, balance: 4, item: 0, validUntil: NEVER };
  const move: Transaction = { kind: "SessionMove", session: 6, player: 0, move: new Uint8Array(40) };
  const transfer: Transaction = { kind: "Transfer", from: 2, to: 4, amount: 1n };
  const overdraft: Transaction = { ...transfer, amount: 1_000n };

  await add("an empty segment adds no work", {});
  await add("entries add their work and that of their new leaves", { entries: [deposit, deposit, listing] });
  await post("a limit does not affect a transaction without calls", limitedTo(LIMIT_STEP, signed(open)));
  await post("a limit that is too low for a start makes the state forbidden", await tight(joining, -1));
  await post("a limit behind a leaf index ends the segment", placedAt(6, limitedTo(callGas, signed(open))));
  await post("a limit may precede a leaf index", limitedTo(callGas, placedAt(6, signed(open))));
  await post("a limit that is just enough starts the game", await tight(joining));
  await post("a call without a limit adds the game's callGas", signed(move));
  await post("a limit above callGas adds callGas", limitedTo(2 * callGas, signed(move)));
  await post("a lower limit adds itself", await tight(move));
  await post("a limit that is too low for a move makes the state forbidden", await tight(move, -1));
  await post("a limit of zero ends the segment", limitedTo(0, signed(move)));
  await post("a second limit ends the segment", limitedTo(callGas, limitedTo(callGas, signed(move))));
  await post("a truncated limit ends the segment", limitedTo(callGas, signed(move)).subarray(0, 2));
  await force("a forced transaction with a limit is malformed", limitedTo(callGas, signed(move)));
  await force("a rejected forced transaction does not make the state forbidden", signed(overdraft));
  await post("a rejected posted transaction makes the state forbidden", signed(overdraft));
  await add("a forbidden state stays forbidden", { parts: [signed(transfer)], startsForbidden: true });
  return vectors;
}

/**
 * Selects up to two samples of each form of L1 queue entry that the segments consume. The forms include every entry
 * kind, every way of forcing a transaction, and malformed entries.
 */
function entries(made: readonly Uint8Array[]): readonly unknown[] {
  const all = made.map((bytes) => ({
    bytes,
    entry: decodeL1QueueEntry(bytes) as L1QueueEntry,
    entryHash: crypto.keccak256(bytes),
  }));
  const forms = all.map(({ entry }) => {
    const fields = Object.entries(entry).flatMap(([name, value]) => (value === undefined ? [] : [name]));
    return [entry.kind, ...fields].join();
  });
  return all.filter((_, at) => forms.slice(0, at).filter((form) => form === forms[at]).length < 2);
}

/** Returns the forms of entry that are so rare that the generated segments may not contain them. */
function rareEntries(): readonly Uint8Array[] {
  const transfer: Transaction = { kind: "Transfer", from: 2, to: 4, amount: 1n };
  const forced = (body: Uint8Array): Uint8Array =>
    encodeL1QueueEntry({ kind: "Forced", queuedAt: TIME, sender: player(0).address, body });
  return [
    encodeL1QueueEntry({ kind: "CloseGame", queuedAt: TIME, game: 18, gameId: 3n }),
    encodeL1QueueEntry({ kind: "ReopenGame", queuedAt: TIME, game: 18, gameId: 3n }),
    forced(forcedBytes(transfer)),
    forced(forcedBytes(transfer, 5n)),
  ];
}

async function main(): Promise<void> {
  mkdirSync(FOLDER, { recursive: true });
  write("transactions", { domain: DOMAIN, transactions: transactions() });
  write("leaves", leaves());
  write("trees", trees());
  const { code, book } = await scriptedRules();
  const made = await segments(book);
  write("segments", { rules: { address: RULES, code }, segments: made });
  write("work", await workSegments(book));
  write("entries", entries([...made.flatMap(({ witness }) => witness.entries), ...rareEntries()]));
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
