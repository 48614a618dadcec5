// eslint-disable-next-line no-restricted-imports -- A studio's ABI is not known until run time.
import { Interface, getBytes, hexlify, type InterfaceAbi } from "ethers";
import { MAX_CALL_GAS, MAX_MOVE_BYTES, MAX_PLAYERS, MAX_STATE_BYTES } from "../../protocol/game/gameCall";
import { withGameId } from "../../protocol/game/ownItems";
import type { RulesEvm } from "./engine/rulesEvm";
import { EvmRules, createRulesEvm } from "./evmRules";
import { requirePure } from "./ruleBook";
import type { GasMeter, Rules } from "./rules";

/** The game ID that `OwnItems` recognizes in tests and in the local preview. */
export const TEST_GAME_ID = 1;
/** The gas with which a failed call is repeated, to find out how much it needs. The EVM accepts no more. */
const AMPLE_GAS = 2 * MAX_CALL_GAS;

/** A compiled rules contract, such as a Hardhat artifact or the file that the template's `npm run compile` writes. */
export interface CompiledRules {
  /** The deployed bytecode, as 0x-prefixed hex. */
  readonly deployedBytecode: string;
  /** The contract's ABI. Without it, custom errors are reported by their selectors. */
  readonly abi?: InterfaceAbi | undefined;
  /** The gas limit for each call. Defaults to 1,000,000, the maximum that a game can register. */
  readonly callGas?: number | undefined;
}

/** Explains why a call to a game's rules had no result. */
export class RulesFailure extends Error {
  constructor(
    /**
     * The name of the Solidity error, such as `NotYourTurn`, `Error` or `Panic`, or else one of these codes:
     * - `REVERTED`: the revert data is empty or is not in the ABI.
     * - `OUT_OF_GAS`: the call needs more than `callGas`, or hit an invalid instruction.
     * - `INPUT_OUT_OF_RANGE`: the state, move, setup or number of players exceeds a limit, so no call was made.
     * - `STATE_TOO_LARGE`: the returned state exceeds `MAX_STATE_BYTES`.
     * - `MALFORMED_RESULT`: the result is not what `IGame` requires.
     */
    readonly reason: string,
    message: string,
  ) {
    super(message);
  }
}

/** `Rules` whose methods throw a `RulesFailure` instead of resolving to `undefined`. */
export type TestRules = {
  readonly [Name in keyof Rules]: (
    ...args: Parameters<Rules[Name]>
  ) => Promise<NonNullable<Awaited<ReturnType<Rules[Name]>>>>;
} & {
  /** Returns the score of a single-player game. The rules must implement `IGameScore`. */
  score(state: Uint8Array, meter?: GasMeter): Promise<bigint>;
};

/**
 * Loads compiled rules for a test. They accept exactly the calls that layer 2 accepts, and explain every other call.
 * `OwnItems` recognizes the items of game 1.
 *
 * @example
 * ```ts
 * const rules = await testRules(JSON.parse(readFileSync("build/MyGame.json", "utf8")));
 * const state = await rules.start(new Uint8Array(), 2n);
 * await assert.rejects(rules.play(state, 1n, Uint8Array.of(1)), { reason: "NotYourTurn" });
 * ```
 * @throws `RULES_MISSING` if the code is empty, or `RULES_IMPURE` if it contains a forbidden opcode.
 */
export const testRules = (compiled: CompiledRules): Promise<TestRules> =>
  explainedRules(compiled, (failure) => {
    throw failure;
  });

type Explanation = readonly [reason: string, text: string];

const OUT_OF_RANGE: Explanation = [
  "INPUT_OUT_OF_RANGE",
  `was not called. A state must have 1 to ${MAX_STATE_BYTES} bytes, a move or setup at most ${MAX_MOVE_BYTES} bytes, ` +
    `and a game 1 to ${MAX_PLAYERS} players`,
];

/** Creates rules that resolve to the result of `onFailure` where other `Rules` resolve to `undefined`. */
export async function explainedRules<Failed>(compiled: CompiledRules, onFailure: (failure: RulesFailure) => Failed) {
  const { abi = [], callGas = MAX_CALL_GAS } = compiled;
  const code = getBytes(withGameId(compiled.deployedBytecode, TEST_GAME_ID));
  const evm = await createRulesEvm();
  requirePure(code, {});
  const explained =
    <Args extends unknown[], Result>(
      name: keyof TestRules,
      method: (this: EvmRules, ...args: Args) => Promise<Result | undefined>,
    ) =>
    async (...args: Args): Promise<Result | Failed> => {
      let calldata: Uint8Array | undefined;
      const recording: RulesEvm = {
        run: (_code, data, gas) => {
          calldata = data.slice();
          return evm.run(code, calldata, gas);
        },
      };
      const result = await method.apply(new EvmRules(recording, code, callGas, MAX_MOVE_BYTES), args);
      if (result !== undefined) return result;
      const [reason, text] =
        calldata === undefined ? OUT_OF_RANGE : explainCall({ evm, code, abi, gas: callGas }, name, calldata);
      return onFailure(new RulesFailure(reason, `${name} ${text}.`));
    };
  const { start, startWithItems, play, turn, expire, outcome, score } = EvmRules.prototype;
  return {
    start: explained("start", start),
    startWithItems: explained("startWithItems", startWithItems),
    play: explained("play", play),
    turn: explained("turn", turn),
    expire: explained("expire", expire),
    outcome: explained("outcome", outcome),
    score: explained("score", score),
    isLive: () => new EvmRules(evm, code, callGas).isLive(),
  };
}

/** Compiled rules in an EVM, and the gas limit of their calls. */
interface LoadedRules {
  readonly evm: RulesEvm;
  readonly code: Uint8Array;
  readonly abi: InterfaceAbi;
  readonly gas: number;
}

/** Repeats a call of the function `name` that had no valid result, and explains why. */
export function explainCall({ evm, code, abi, gas }: LoadedRules, name: string, data: Uint8Array): Explanation {
  const { kind, output } = evm.run(code, data, gas);
  if (kind === "reverted") return explainRevert(abi, output);
  if (kind === "returned") return explainResult(name, output);
  const again = evm.run(code, data, AMPLE_GAS);
  return [
    "OUT_OF_GAS",
    again.kind === "failed"
      ? `fails even with ${AMPLE_GAS} gas. Look for an endless loop or an invalid instruction`
      : `needs ${again.gasUsed} gas, but its gas limit is ${gas}`,
  ];
}

function explainRevert(abi: InterfaceAbi, data: Uint8Array): Explanation {
  if (data.length === 0) return ["REVERTED", "reverted without a reason, or the contract has no such function"];
  const { revert, reason } = new Interface(abi).makeError(data, { to: null, data: "0x00000000" });
  if (revert === null) return ["REVERTED", `reverted with data that the ABI does not describe: ${hexlify(data)}`];
  return [
    revert.name,
    `reverted with ${revert.name === "Panic" ? reason : `${revert.name}(${revert.args.join(", ")})`}`,
  ];
}

function explainResult(name: string, output: Uint8Array): Explanation {
  if (name === "turn" || name === "score") return ["MALFORMED_RESULT", "must return one uint256"];
  if (name === "outcome" || name === "standing") {
    return ["MALFORMED_RESULT", "must return one share per player, which add up to 10000 once the game is over"];
  }
  // An ABI-encoded state starts with two words: its offset and its length.
  if (output.length <= 64 + MAX_STATE_BYTES) return ["MALFORMED_RESULT", "must return a state of at least one byte"];
  const length = BigInt(hexlify(output.subarray(32, 64)));
  return ["STATE_TOO_LARGE", `returned a state of ${length} bytes, but the limit is ${MAX_STATE_BYTES}`];
}
