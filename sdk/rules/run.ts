import { MAX_MOVE_BYTES, readOutcome, readState, readTurn } from "../../protocol/game/gameCall";
import { RUN_LIMITS, decodeLog } from "../../protocol/game/runs";
import { hexToBytes } from "../../protocol/hex";
import type { RulesEvm } from "./engine/rulesEvm";
import { playInput, startInput, stateInput } from "./gameInput";

/** The rules and the seed of a run. The bytecode and the seed are 0x-prefixed hex. */
export interface RunSetup {
  readonly code: string;
  readonly callGas: number;
  readonly seed: string;
}

/**
 * Thrown when a run cannot continue:
 * - `ILLEGAL_MOVE`: the rules reject a move, it follows the end of the game, or the log is cut off.
 * - `RUN_TOO_LONG`: the log or the total gas exceeds `RUN_LIMITS`.
 * - `RUN_UNFINISHED`: the log ends before the game does.
 * - `RULES_FAILED`: `start`, `outcome` or `score` failed, or the score exceeds its limit.
 */
export class RunError extends Error {
  constructor(readonly code: "ILLEGAL_MOVE" | "RUN_TOO_LONG" | "RUN_UNFINISHED" | "RULES_FAILED") {
    super(code);
  }
}

function fail(code: RunError["code"]): never {
  throw new RunError(code);
}

/**
 * One attempt at a single-player game. The player's browser, the site and every verifier all use this class, so they
 * agree on the score and on the limits.
 */
export class Run {
  readonly moves: Uint8Array[] = [];
  /** Every state so far, beginning with the initial one. */
  readonly states: Uint8Array[] = [];
  /** The final score. It is undefined until the game is over. */
  score: number | undefined;
  private readonly code: Uint8Array;
  private gas = 0;
  private logBytes = 0;

  /** @throws `RunError` if the rules cannot start a game for one player with this seed. */
  constructor(
    private readonly evm: RulesEvm,
    private readonly setup: RunSetup,
  ) {
    this.code = hexToBytes(setup.code);
    this.enter(this.call(startInput(hexToBytes(setup.seed), 1n), readState) ?? fail("RULES_FAILED"));
  }

  /**
   * Plays a whole input log.
   * @throws `RunError` unless the log is legal and ends exactly when the game does.
   */
  static replay(
    evm: RulesEvm,
    setup: RunSetup,
    log: string,
  ): { readonly score: number; readonly states: readonly Uint8Array[] } {
    const run = new Run(evm, setup);
    for (const move of decodeLog(log) ?? fail("ILLEGAL_MOVE")) if (!run.play(move)) fail("ILLEGAL_MOVE");
    return { score: run.score ?? fail("RUN_UNFINISHED"), states: run.states };
  }

  /**
   * Applies a move. Returns false, and changes nothing, if the move is illegal.
   * @throws `RunError` if the run cannot continue.
   */
  play(move: Uint8Array): boolean {
    const state = this.states.at(-1);
    if (state === undefined || this.score !== undefined || move.length > MAX_MOVE_BYTES) return false;
    const next = this.call(playInput(state, 0n, move), readState);
    if (next === undefined) return false;
    this.logBytes += 1 + move.length;
    if (this.logBytes > RUN_LIMITS.logBytes) fail("RUN_TOO_LONG");
    this.moves.push(move);
    this.enter(next);
    return true;
  }

  private enter(state: Uint8Array): void {
    this.states.push(state);
    const { over } = this.call(stateInput("outcome", state), (data) => readOutcome(data, 1n)) ?? fail("RULES_FAILED");
    if (!over) return;
    // Like `turn`, `score` returns one word.
    const score = this.call(stateInput("score", state), readTurn);
    this.score = score !== undefined && score <= RUN_LIMITS.score ? Number(score) : fail("RULES_FAILED");
  }

  /** Calls the rules. A failed call costs nothing, because it is not in the log and ends any replay. */
  private call<Result>(data: Uint8Array, read: (output: Uint8Array) => Result | undefined): Result | undefined {
    const { kind, output, gasUsed } = this.evm.run(this.code, data, this.setup.callGas);
    const result = kind === "returned" ? read(output) : undefined;
    if (result !== undefined) this.gas += gasUsed;
    return this.gas > RUN_LIMITS.gas ? fail("RUN_TOO_LONG") : result;
  }
}
