import { setTimeout as delay } from "node:timers/promises";
import { Wallet, getBytes, parseEther } from "ethers";
import { ACCOUNTS, type LocalNetwork } from "../../../devnet/network";
import { until } from "../../../devnet/site/passTime";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { MIN_MOVES_IN_LIFE, MIN_MOVE_SECONDS } from "../../../protocol/layer2/transition/seats";
import { ticTacToe } from "../../../sdk/games/ticTacToe";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner, type L2Signer } from "../../../sdk/layer2/l2Signer";
import { ASSET, RollupClient } from "../../../sdk/layer2/rollupClient";
import { SequencerApi, type L2Session } from "../../../sdk/layer2/sequencerApi";
import type { GameTerms } from "../../../sdk/layer2/terms";
import { fetchFrom, type Actor } from "./actor";
import { forcing } from "./flooder";

interface Duelist {
  readonly signer: L2Signer;
  readonly account: number;
  readonly balance: number;
}

interface Pair {
  /** A sequencer client that sends requests from this pair's own IP address. */
  readonly api: SequencerApi;
  readonly players: readonly [Duelist, Duelist];
  /**
   * If true, a player forces a move through layer 1 when the sequencer does not accept it. If false, the player only
   * retries.
   */
  readonly forces: boolean;
  /** The pair's table as it was last fetched. */
  table: L2Session | undefined;
  /** The earliest time at which the pair can force another transaction, in Unix seconds. */
  forceAt: number;
}

const PAIRS = 4;
/** The tic-tac-toe cells in the order in which the players mark them. The game ends in a draw. */
const DRAW = [0, 1, 2, 4, 3, 5, 7, 6, 8];
const TERMS = {
  stake: parseEther("0.001"),
  players: 2,
  setup: new Uint8Array(),
  moveSeconds: MIN_MOVE_SECONDS,
  lifeSeconds: MIN_MOVES_IN_LIFE * MIN_MOVE_SECONDS,
};
const FUNDS = parseEther("1");
const START_SECONDS = 3_600;
/** How long a player waits before each move, so that tables are still running when an outage starts. */
const THINK_SECONDS = 5;
const FORCE_SECONDS = 10;
const PACE_MS = 1_000;
/** Time limit for finishing the remaining tables after the run ends. */
const FINISH_MS = 300_000;

const now = (): number => Math.floor(Date.now() / 1_000);

/**
 * Pairs of players who play tic-tac-toe to a draw at tables with the shortest move time. Each player moves within
 * seconds if it can. As soon as its opponent's deadline passes, it claims a timeout, through the sequencer or by force
 * inclusion. Because all players move promptly, any lost game indicates a fault in the system.
 */
export class Duelists {
  /** Leaf indexes of the tables that the pairs have played at. */
  readonly tables = new Set<number>();
  /** Deadlines that passed before a move was seen, each identified by its session ID and time. */
  private readonly missed = new Set<string>();
  private readonly forced = { moves: 0, timeOuts: 0 };

  private constructor(
    private readonly pairs: readonly Pair[],
    private readonly game: GameTerms,
    private readonly forcer: Actor,
    private readonly rollup: string,
  ) {}

  /**
   * Creates the pairs, and deposits funds for every player.
   * @param game The tic-tac-toe game, listed in BNB.
   */
  static async start({ home, sequencerUrl }: LocalNetwork, game: GameTerms, forcer: Actor): Promise<Duelists> {
    const { rollup: contracts } = home.deployment;
    if (contracts === undefined || sequencerUrl === undefined) throw new Error("the local network has no layer 2");
    const venue = { chainId: BigInt(home.node.chainId), rollup: await contracts.rollup.getAddress() };
    const client = new RollupClient({ ...venue, vault: await contracts.vault.getAddress() }, home.provider);
    const wallets = Array.from({ length: 2 * PAIRS }, () => Wallet.createRandom());
    for (const { address } of wallets) await client.deposit(home.account(ACCOUNTS.alice), ASSET.BNB, FUNDS, address);
    const direct = new SequencerApi(sequencerUrl, fetch);
    const players: Duelist[] = [];
    for (const wallet of wallets) {
      const signer = await walletSigner(wallet, venue);
      await until("a duelist's deposit", async () => {
        const [balance] = (await direct.accountsOf(wallet.address.toLowerCase()))[0]?.balances ?? [];
        if (balance !== undefined) players.push({ signer, account: balance.account, balance: balance.index });
        return balance !== undefined;
      });
    }
    const pairs = Array.from({ length: PAIRS }, (_, number): Pair => {
      const api = new SequencerApi(sequencerUrl, fetchFrom(`203.0.113.${number + 1}`));
      const two = players.slice(2 * number, 2 * number + 2) as [Duelist, Duelist];
      return { api, players: two, forces: number % 2 === 0, table: undefined, forceAt: 0 };
    });
    return new Duelists(pairs, game, forcer, venue.rollup);
  }

  get summary(): Readonly<Record<string, number>> {
    return { missedDeadlines: this.missed.size, forcedMoves: this.forced.moves, forcedTimeOuts: this.forced.timeOuts };
  }

  /** Plays until `end` aborts, and then finishes the tables. */
  async run(end: AbortSignal, signal: AbortSignal): Promise<void> {
    await Promise.all(this.pairs.map((pair) => this.live(pair, end, signal)));
  }

  private async live(pair: Pair, end: AbortSignal, signal: AbortSignal): Promise<void> {
    for (let leftMs = FINISH_MS; leftMs > 0 && !signal.aborted; leftMs -= end.aborted ? PACE_MS : 0) {
      const isDone = await this.act(pair, !end.aborted).catch(() => this.force(pair, signal));
      if (isDone === true) return;
      await delay(PACE_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /**
   * Takes the pair's next step, based on the sequencer's current state, which a rollback may have changed. Returns true
   * if there is nothing left to do.
   */
  private async act(pair: Pair, opens: boolean): Promise<boolean> {
    const { api, players } = pair;
    const [index] = await api.sessionsOf(players[0].account);
    const table = index === undefined ? undefined : await api.session(index);
    pair.table = table;
    const startBy = BigInt(now() + START_SECONDS);
    if (table === undefined) {
      if (opens) await accountOf(pair, 0).openSession(players[0].balance, { ...TERMS, game: this.game, startBy });
      return !opens;
    }
    this.tables.add(table.index);
    if (table.phase === "waiting") {
      await accountOf(pair, 1).joinSession(table, players[1].balance, startBy);
      return false;
    }
    const next = nextMove(table);
    if (next === undefined) await accountOf(pair, 0).settle(table);
    else if (now() >= Number(table.deadline) - TERMS.moveSeconds + THINK_SECONDS) {
      // If the deadline has passed, the opponent claims the timeout before the late move is sent.
      if (this.isOverdue(table)) {
        await accountOf(pair, 1 - next.player)
          .timeOut(table)
          .catch(() => undefined);
      }
      await accountOf(pair, next.player).play(table, next.player, next.move);
    }
    return false;
  }

  /** Forces a move or a timeout claim through layer 1, when the sequencer is unavailable or rejects it. */
  private async force(pair: Pair, signal: AbortSignal): Promise<void> {
    const { table } = pair;
    const next = table?.phase === "running" ? nextMove(table) : undefined;
    if (table === undefined || next === undefined || now() < pair.forceAt) return;
    pair.forceAt = now() + FORCE_SECONDS;
    // This is not awaited, so that the player keeps retrying the sequencer in the meantime.
    const send = (what: keyof typeof this.forced, transaction: Uint8Array): void => {
      this.forcer.send(forcing(this.rollup, transaction), signal).then(
        () => {
          this.forced[what] += 1;
        },
        () => undefined,
      );
    };
    if (this.isOverdue(table)) send("timeOuts", encodeTransaction({ kind: "SessionTimeout", session: table.index }));
    else if (pair.forces) send("moves", await accountOf(pair, next.player).signMove(table, next.player, next.move));
  }

  private isOverdue({ opening, deadline }: L2Session): boolean {
    if (now() > deadline) this.missed.add(`${opening} ${deadline}`);
    return now() > deadline;
  }
}

/**
 * Returns a new account client for a player. No client is reused, because the outcome of earlier signed transactions
 * does not matter here.
 */
function accountOf({ api, players }: Pair, player: number): L2Account {
  const { account, signer } = players[player] as Duelist;
  return new L2Account(api, account, signer);
}

/** Returns the next move of the drawn game, or undefined if the game is over. */
function nextMove({ state }: L2Session): { readonly player: number; readonly move: Uint8Array } | undefined {
  const { cells, late } = ticTacToe.read(getBytes(state));
  const made = cells.filter((cell) => cell !== undefined).length;
  const cell = DRAW[made];
  return cell === undefined || late !== undefined ? undefined : { player: made % 2, move: Uint8Array.of(cell) };
}
