import { getBytes } from "ethers";
import { readOutcome, readState, type Outcome } from "../../protocol/game/gameCall";
import { TICK_GAS } from "../../protocol/game/live";
import { packWords } from "../../protocol/game/liveMessages";
import type { RulesEvm } from "../rules/engine/rulesEvm";
import { createRulesEvm } from "../rules/evmRules";
import { encodeCall, selector } from "../rules/gameInput";
import { requirePure } from "../rules/ruleBook";

const BEGIN = selector("begin(bytes32,uint256)");
const TICK = selector("tick(bytes,bytes)");
const STANDING = selector("standing(bytes)");
const SEED_BYTES = 32;
const NOTHING = new Uint8Array();

/**
 * Runs the functions of `ILiveGame` in an embedded EVM. Calls are synchronous, because a page makes several of them per
 * animation frame. Each returns `undefined` if the rules revert, use more than `TICK_GAS` or return a malformed result.
 */
export class LiveRules {
  /** The gas that the most recent call used. */
  gasUsed = 0;

  /** Wraps bytecode that has passed the opcode check. Use `liveRulesOfCode` unless you share or replace the EVM. */
  constructor(
    private readonly evm: RulesEvm,
    private readonly code: Uint8Array,
  ) {}

  /**
   * Returns the world at the start of a match.
   * @param seed 32 bytes. Defaults to a random value.
   */
  begin(seats: number, seed: Uint8Array = crypto.getRandomValues(new Uint8Array(SEED_BYTES))): Uint8Array | undefined {
    const data = encodeCall(BEGIN, [0n, BigInt(seats)]);
    data.set(seed, BEGIN.length);
    return readState(this.call(data));
  }

  /**
   * Returns the world one tick later.
   * @param inputs One input per seat, from 0 to 65,535.
   */
  tick(world: Uint8Array, inputs: readonly number[]): Uint8Array | undefined {
    return readState(this.call(encodeCall(TICK, [world, packWords(inputs)])));
  }

  /** Returns whether the match is over in this world, and each seat's share in basis points. */
  standing(world: Uint8Array, seats: number): Outcome | undefined {
    return readOutcome(this.call(encodeCall(STANDING, [world])), BigInt(seats));
  }

  private call(data: Uint8Array): Uint8Array {
    const { kind, output, gasUsed } = this.evm.run(this.code, data, TICK_GAS);
    this.gasUsed = gasUsed;
    return kind === "returned" ? output : NOTHING;
  }
}

/**
 * Loads the rules of a real-time game from bytecode, such as a compiler's output or the `code` of `GET /games/{id}`.
 *
 * @param code The deployed bytecode, as 0x-prefixed hex.
 * @throws `RULES_MISSING` if the code is empty, or `RULES_IMPURE` if it contains a forbidden opcode.
 * @example
 * ```ts
 * const rules = await liveRulesOfCode(artifact.deployedBytecode);
 * const world = rules.begin(2);
 * const next = world && rules.tick(world, [1, ABSENT]);
 * ```
 */
export async function liveRulesOfCode(code: string): Promise<LiveRules> {
  const bytes = getBytes(code);
  requirePure(bytes, {});
  return new LiveRules(await createRulesEvm(), bytes);
}
