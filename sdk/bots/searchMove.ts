import type { BotLevel } from "../../protocol/api/bots";
import type { GasMeter, Rules } from "../rules/rules";
import { pick } from "../games/simplePlayers";
import { sleep } from "../sleep";

/** The number of simulated games per move. */
const PLAYOUTS: Readonly<Record<BotLevel, number>> = { easy: 0, medium: 12, hard: 300 };
/** A search stops early once the rules have used this much gas, or have been called this often. */
const BUDGET = { gas: 40_000_000n, calls: 12_000 } as const;
const BYTES = [...Array(256).keys()];
/** The number of calls after which a search lets other tasks run. */
const CALLS_PER_SLICE = 200;

interface Search {
  readonly rules: Rules;
  readonly state: Uint8Array;
  readonly seat: number;
  readonly seats: number;
  readonly level: BotLevel;
  readonly random: () => number;
}

/** A position in the search tree. */
interface Node {
  readonly state: Uint8Array;
  /** The seat that moved into this position, and its move. */
  readonly seat: number;
  readonly move: number;
  readonly children: Node[];
  untried: number[] | undefined;
  visits: number;
  /** The sum of the shares of the pot, each from 0 to 1, that `seat` won in the simulated games through this node. */
  won: number;
}

/**
 * Chooses a move in any game whose players take turns and whose moves are single bytes, by Monte Carlo tree search
 * (Kocsis and Szepesvári, "Bandit based Monte-Carlo Planning", 2006). Returns `undefined` if the seat has no such move.
 */
export async function searchMove(search: Search): Promise<number | undefined> {
  const { rules, state, seat, level, random } = search;
  if ((await rules.turn(state)) !== BigInt(seat)) return undefined;
  const tree = new Tree(search);
  const root = await tree.root();
  if (root.children.length === 0) return undefined;
  for (let count = 0; count < PLAYOUTS[level] && root.children.length > 1 && !tree.isSpent; count++) {
    await tree.explore(root);
  }
  const score = ({ visits, won }: Node): number => visits + won / (visits + 1);
  const best = Math.max(...root.children.map(score));
  return pick(
    root.children.filter((child) => score(child) === best),
    random,
  ).move;
}

class Tree {
  private readonly meter: GasMeter = { used: 0n };
  private calls = 0;
  /** The bytes that were legal in some position. Trying only these first saves most calls to the rules. */
  private readonly known = new Set<number>();

  constructor(private readonly search: Search) {}

  get isSpent(): boolean {
    return this.meter.used > BUDGET.gas || this.calls > BUDGET.calls;
  }

  /** Returns the current position with its legal moves. It keeps looking beyond the budget until it has found one. */
  async root(): Promise<Node> {
    const { state, seat } = this.search;
    const root: Node = { state, seat, move: 0, children: [], untried: [], visits: 0, won: 0 };
    for (const move of BYTES) {
      if (this.isSpent && root.children.length > 0) break;
      const child = await this.play(state, seat, move);
      if (child !== undefined) root.children.push(child);
    }
    return root;
  }

  /** Simulates one game through a node. Returns each seat's share in basis points, or `undefined` if it did not end. */
  async explore(node: Node): Promise<readonly bigint[] | undefined> {
    const next = node.visits === 0 && node.children.length === 0 ? undefined : await this.select(node);
    const shares = await (next === undefined ? this.playOut(node.state) : this.explore(next));
    node.visits++;
    node.won += shares === undefined ? 1 / this.search.seats : Number(shares[node.seat]) / 10_000;
    return shares;
  }

  /** Returns a new child of a node if it has one, and otherwise the child with the highest upper confidence bound. */
  private async select(node: Node): Promise<Node | undefined> {
    node.untried ??= [...this.known];
    const added = await this.anyMove(node.state, node.untried);
    if (added !== undefined) node.children.push(added);
    const bound = ({ visits, won }: Node): number =>
      visits === 0 ? 9 + this.search.random() : won / visits + Math.sqrt(Math.log(node.visits) / visits);
    const bounds = node.children.map(bound);
    return node.children[bounds.indexOf(Math.max(...bounds))];
  }

  private async playOut(from: Uint8Array): Promise<readonly bigint[] | undefined> {
    const { rules, seats } = this.search;
    for (let state: Uint8Array | undefined = from; state !== undefined && !this.isSpent;) {
      const outcome = await rules.outcome(state, BigInt(seats), this.meter);
      if (outcome?.over !== false) return outcome?.shareBps;
      const next: Node | undefined =
        (await this.anyMove(state, [...this.known])) ?? (await this.anyMove(state, [...BYTES]));
      state = next?.state;
    }
    return undefined;
  }

  /** Removes random moves from `moves` until one is legal, and returns the position after it. */
  private async anyMove(state: Uint8Array, moves: number[]): Promise<Node | undefined> {
    const { rules, seats, random } = this.search;
    const turn = moves.length === 0 ? undefined : await rules.turn(state);
    while (turn !== undefined && turn < seats && moves.length > 0 && !this.isSpent) {
      const [move = 0] = moves.splice(Math.floor(random() * moves.length), 1);
      const child = await this.play(state, Number(turn), move);
      if (child !== undefined) return child;
    }
    return undefined;
  }

  private async play(from: Uint8Array, seat: number, move: number): Promise<Node | undefined> {
    if (++this.calls % CALLS_PER_SLICE === 0) await sleep(0);
    const state = await this.search.rules.play(from, BigInt(seat), Uint8Array.of(move), this.meter);
    if (state === undefined) return undefined;
    this.known.add(move);
    return { state, seat, move, children: [], untried: undefined, visits: 0, won: 0 };
  }
}
