import { MAX_PLAYERS } from "../../protocol/game/gameCall";
import { bytesToHex } from "../../protocol/hex";
import type { GasMeter, Rules } from "./rules";

/** Maximum number of moves in a trial game. */
const TRIAL_MOVES = 128;
/**
 * The candidate moves, in the order in which they are tried: every single byte, a 32-byte value that stands in for a
 * commitment, and the empty move.
 */
const MOVES = [
  ...Array.from({ length: 256 }, (_, byte) => Uint8Array.of(byte)),
  new Uint8Array(32).fill(1),
  new Uint8Array(),
];

/** Result of the trial games. They can find bugs, but cannot prove that there are none. */
export interface Trials {
  /**
   * The gas used by the most expensive successful call, which is a lower bound for the game's `callGas`. It is 0 if no
   * game could be started.
   */
  readonly gas: number;
  /** Describes a move accepted after the game ended, if one was found. Print it after the name of the rules. */
  readonly fault: string | undefined;
  /** A printable summary of the gas used and of the game endings that were tested. */
  readonly summary: string;
}

/**
 * Checks that the rules reject moves after a game has ended. It plays one game with the default setup for each number
 * of players. It then tries further moves after three endings: the final move, a timeout in the first state, and a
 * timeout in the last state before the end.
 */
export async function playTrials(rules: Rules): Promise<Trials> {
  const games = new TrialGames(rules);
  for (let players = 1n; players <= MAX_PLAYERS; players++) await games.play(players);
  const { gas, fault, ends } = games;
  if (gas === 0) {
    return {
      gas,
      fault,
      summary: "no trial game could be started: add your own test that moves after the end are rejected",
    };
  }
  const lines = (["a final move", "a missed deadline"] as const).map((end) =>
    ends.has(end)
      ? `moves after ${end} are rejected`
      : `no trial game ended with ${end}: add your own test that later moves are rejected`,
  );
  return { gas, fault, summary: [`the most expensive call in the trial games used ${gas} gas`, ...lines].join("\n") };
}

type End = "a final move" | "a missed deadline";

interface Move {
  readonly player: bigint;
  readonly move: Uint8Array;
  readonly next: Uint8Array;
}

class TrialGames {
  gas = 0;
  fault: string | undefined;
  readonly ends = new Set<End>();

  constructor(private readonly rules: Rules) {}

  async play(players: bigint): Promise<void> {
    const { rules } = this;
    const expired: (Uint8Array | undefined)[] = [];
    let next = await this.measure((meter) => rules.start(new Uint8Array(), players, meter));
    for (let moves = 0; next !== undefined && moves <= TRIAL_MOVES; moves++) {
      const state = next;
      if (await this.tryAfter("a final move", state, players)) break;
      expired.push(await this.measure((meter) => rules.expire(state, meter)));
      next = (await this.anyMove(state, players))?.next;
    }
    for (const state of new Set([expired[0], expired.at(-1)])) {
      if (state !== undefined) await this.tryAfter("a missed deadline", state, players);
    }
  }

  /**
   * If the game is over in this state, tries every candidate move and records a fault if one is accepted. Returns true
   * if the game is over.
   */
  private async tryAfter(end: End, state: Uint8Array, players: bigint): Promise<boolean> {
    const outcome = await this.measure((meter) => this.rules.outcome(state, players, meter));
    if (outcome?.over !== true) return false;
    this.ends.add(end);
    const late = await this.anyMove(state, players);
    if (late !== undefined) {
      this.fault ??= [
        `accepts a move after the game is over: move ${bytesToHex(late.move)} of player ${late.player} in ` +
          `the state ${bytesToHex(state)}`,
        "`play` must revert once `outcome` reports that the game is over. Otherwise, on layer 2, the loser " +
          "can move again and may be paid.",
      ].join("\n");
    }
    return true;
  }

  /** Finds a move that the rules accept. It tries every player, starting with the one whose turn it is. */
  private async anyMove(state: Uint8Array, players: bigint): Promise<Move | undefined> {
    const turn = (await this.rules.turn(state)) ?? 0n;
    for (let seat = 0n; seat < players; seat++) {
      const player = (turn + seat) % players;
      for (const move of MOVES) {
        const next = await this.measure((meter) => this.rules.play(state, player, move, meter));
        if (next !== undefined) return { player, move, next };
      }
    }
    return undefined;
  }

  /** Runs a call to the rules and, if it succeeds, updates the highest gas usage seen so far. */
  private async measure<Result>(call: (meter: GasMeter) => Promise<Result | undefined>): Promise<Result | undefined> {
    const meter = { used: 0n };
    const response = await call(meter);
    if (response !== undefined) this.gas = Math.max(this.gas, Number(meter.used));
    return response;
  }
}
