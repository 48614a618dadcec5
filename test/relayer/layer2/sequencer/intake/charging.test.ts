import { expect } from "chai";
import { hexlify } from "ethers";
import { encodeTransaction, type Transaction } from "../../../../../protocol/layer2/transactions/transactions";
import type { RulesAnswer, RulesCall } from "../../../../../protocol/layer2/transition/rulesCall";
import type { GasMeter } from "../../../../../sdk/rules/rules";
import type { SubmissionResult } from "../../../../../relayer/layer2/sequencer/intake/intake";
import type { Clock } from "../../../../../runtime/ports";
import { systemClock } from "../../../../../runtime/systemClock";
import { sign, type Seen } from "../../../../support/layer2/ledger";
import {
  MemoryChain,
  accountOf,
  balanceOf,
  fund,
  joined,
  newDirectory,
  player,
  signed,
  start,
  until,
  type Running,
} from "../../../../support/layer2/sequencer";

/** The quotas of `config.example.yaml`. */
const QUOTAS = { free: 2, perStakedCos: 0.01, most: 200, burstSeconds: 30, sponsored: new Map<bigint, number>() };
const GAME_ID = 1n;

/** Rules that use all gas of each move; no game ends. */
function furnace(call: RulesCall, meter: GasMeter): RulesAnswer {
  if (call.call === "play") meter.used += 1_000_000n;
  return call.call === "outcome" ? { over: false, shareBps: [0n, 0n] } : { state: Uint8Array.of(1) };
}

/** A stopped clock: no quota grows again. */
function stoppedClock(): Clock {
  const now = Date.now();
  return { ...systemClock, now: () => now, monotonic: () => now };
}

const codeOf = (result: SubmissionResult | undefined): string =>
  result !== undefined && "refused" in result ? result.refused.code : "taken";

function countCodes(results: readonly SubmissionResult[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const result of results) counts[codeOf(result)] = (counts[codeOf(result)] ?? 0) + 1;
  return counts;
}

describe("charging at the sequencer's intake", () => {
  let chain: MemoryChain;
  let directory: string;
  let running: Running;
  let seen: Seen;

  /** Starts a sequencer with `players` funded accounts and one game; returns the game's leaf. */
  async function open(
    players: number,
    options: Parameters<typeof start>[2] = {},
    callGas = 1_000_000,
  ): Promise<number> {
    chain = new MemoryChain();
    directory = newDirectory();
    fund(chain, players);
    chain.enqueue({
      kind: "ListGame",
      gameId: GAME_ID,
      rules: new Uint8Array(20).fill(7),
      asset: 0,
      rakeBps: 0,
      callGas,
    });
    running = await start(chain, directory, { quotas: QUOTAS, answer: furnace, clock: stoppedClock(), ...options });
    const game = 2 * players + 1;
    await until(() => running.sequencer.state?.leaf(game)?.kind === "Game");
    seen = { committedLeaf: (index) => running.sequencer.state?.leaf(index) };
    return game;
  }

  afterEach(() => running.stop());

  const submit = (source: string, transactions: readonly Uint8Array[]): Promise<readonly SubmissionResult[]> =>
    running.sequencer.intake.submit(source, transactions);

  async function send(source: string, number: number, nonce: bigint, transaction: Transaction): Promise<number> {
    const [result] = await submit(source, [signed(transaction, number, nonce, seen)]);
    if (result === undefined || !("receipt" in result)) throw new Error(codeOf(result));
    return result.receipt.leaves[0] ?? 0;
  }

  const terms = { stake: 0n, players: 2, moveSeconds: 7_200, lifeSeconds: 7_776_000, setup: new Uint8Array() };

  /** Seats a player twice at a table of its own; returns the session. */
  async function seat(number: number, game: number): Promise<number> {
    const balance = balanceOf(number);
    const session = await send(`client ${number}`, number, 0n, {
      kind: "SessionOpen",
      item: 0,
      balance,
      game,
      ...terms,
    });
    await send(`client ${number}`, number, 1n, { kind: "SessionJoin", item: 0, session, balance });
    return session;
  }

  const move = (session: number, number: number, nonce: number): Uint8Array =>
    signed({ kind: "SessionMove", session, player: 0, move: Uint8Array.of(nonce) }, number, BigInt(nonce), seen);

  const moves = (session: number, number: number, count: number): readonly Uint8Array[] =>
    Array.from({ length: count }, (_, i) => move(session, number, 2 + i));

  it("executes one heavy move of each free client, and a paid transfer before the second one", async () => {
    const [attackers, staked] = [12, 12];
    let monotonic = 0;
    const game = await open(attackers + 1, {
      clock: { ...stoppedClock(), monotonic: () => monotonic },
      stakeOf: (owner) => (hexlify(owner) === hexlify(player(staked).address) ? 10n ** 24n : 0n),
    });
    const heavy: Uint8Array[][] = [];
    for (let i = 0; i < attackers; i++) heavy.push([...moves(await seat(i, game), i, 4)]);
    // The quotas recover from the calls that started the games.
    monotonic += 600_000;
    const attack = heavy.map((transactions, i) => submit(`client ${i}`, transactions));
    const transfer = { kind: "Transfer", from: balanceOf(staked), to: balanceOf(0), amount: 1n } as const;
    const [paid] = await submit("payer", [signed(transfer, staked, 0n)]);
    const results = (await Promise.all(attack)).flat();
    expect(countCodes(results)).to.deep.equal({ taken: attackers, RATE_LIMITED: 3 * attackers });
    const places = [paid, ...results].flatMap((result) =>
      result !== undefined && "receipt" in result ? [result.receipt.place] : [],
    );
    const order = places.map(({ batch, segment, position }) => 1e6 * Number(batch) + 100 * segment + position);
    expect(order.filter((place) => place < (order[0] as number))).to.have.length.at.most(1);
  });

  it("charges all gas that a game names, however little its calls use", async () => {
    const game = await open(1, { answer: (call) => furnace(call, { used: 0n }) });
    const session = await seat(0, game);
    expect(countCodes(await submit("client 0", moves(session, 0, 1)))).to.deep.equal({ RATE_LIMITED: 1 });
  });

  it("gives other work of the process a turn after each heavy move", async () => {
    let turn = 0;
    const turns: number[] = [];
    const game = await open(1, {
      quotas: { ...QUOTAS, sponsored: new Map([[GAME_ID, 1_000]]) },
      answer: (call, meter) => {
        if (call.call === "play") turns.push(turn);
        return furnace(call, meter);
      },
    });
    const heavy = moves(await seat(0, game), 0, 10);
    let next = setImmediate(function count() {
      turn += 1;
      next = setImmediate(count);
    });
    expect(countCodes(await submit("client 0", heavy))).to.deep.equal({ taken: 10 });
    clearImmediate(next);
    expect(new Set(turns).size).to.equal(10);
  });

  it("keeps an account's transactions in order, whoever pays for each", async () => {
    const game = await open(1, { quotas: { ...QUOTAS, sponsored: new Map([[GAME_ID, 1_000]]) } });
    const session = await seat(0, game);
    const open2 = { kind: "OpenBalance", account: accountOf(0), asset: 1 } as const;
    const mixed = Array.from({ length: 8 }, (_, i) =>
      i % 2 === 0 ? signed(open2, 0, BigInt(2 + i)) : move(session, 0, 2 + i),
    );
    expect(countCodes(await submit("client 0", mixed))).to.deep.equal({ taken: 8 });
  });

  it("leaves a sponsor's quota to players, whatever strangers send without a signature", async () => {
    const game = await open(
      1,
      {
        quotas: { ...QUOTAS, free: 0, sponsored: new Map([[GAME_ID, 3]]) },
        answer: (call) => furnace(call, { used: 0n }),
      },
      10_000,
    );
    const session = await seat(0, game);
    const settle = encodeTransaction({ kind: "SessionSettle", session });
    const unsigned = new Array<Uint8Array>(100).fill(settle);
    expect(countCodes(await submit("stranger", unsigned))).to.deep.equal({ RATE_LIMITED: 100 });
    expect(countCodes(await submit("client 0", moves(session, 0, 10)))).to.deep.equal({ taken: 10 });
  });

  describe("of accounts that one deposit led to", () => {
    const children = 30;

    /** Opens accounts for other players from player 0's money; returns three transfers of each. */
    async function spread(): Promise<readonly (readonly Uint8Array[])[]> {
      const found: Uint8Array[][] = [];
      for (let child = 1; child <= children; child++) {
        const to = player(child).address;
        const opening = { kind: "TransferToNew", from: balanceOf(0), to, amount: 100n } as const;
        const [result] = await submit("client 0", [signed(opening, 0, BigInt(child - 1))]);
        if (result === undefined || !("receipt" in result)) throw new Error(codeOf(result));
        const transfer = { kind: "Transfer", from: result.receipt.leaves[1]!, to: balanceOf(0), amount: 1n } as const;
        const signedFor = (nonce: bigint): Uint8Array =>
          joined(encodeTransaction(transfer), sign(player(child).key, transfer, nonce, seen));
        found.push([0n, 1n, 2n].map(signedFor));
      }
      return found;
    }

    it("takes no more than from one, from whatever addresses, and leaves the depositor its own", async () => {
      await open(1);
      const transfers = await spread();
      const results = await Promise.all(transfers.map((three, i) => submit(`elsewhere ${i}`, three)));
      expect(countCodes(results.flat())).to.include({ taken: 60 });
      const own = { kind: "OpenBalance", account: accountOf(0), asset: 1 } as const;
      const more = Array.from({ length: 30 }, (_, i) => signed(own, 0, BigInt(children + i)));
      expect(countCodes(await submit("client 0", more))).to.deep.equal({ taken: 30 });
    });

    it("knows them again after a restart, from checkpoints and from the log", async () => {
      // Batches end with time: the same burst, which hardly grows again.
      const quotas = { ...QUOTAS, free: 0.001, burstSeconds: 60_000 };
      await open(1, { checkpointBytes: 1, quotas, clock: systemClock });
      const transfers = await spread();
      await until(() => {
        const { waiting, unposted, state } = running.sequencer;
        return waiting + unposted === 0 && state?.engine.open === undefined;
      });
      expect(running.events.map(({ kind }) => kind)).to.include("checkpointed");
      await running.stop();
      running = await start(chain, directory, { quotas });
      const results = await Promise.all(transfers.map((three, i) => submit(`elsewhere ${i}`, three)));
      expect(countCodes(results.flat())).to.include({ taken: 60 });
    });
  });
});
