import {
  MAX_CALL_GAS,
  MAX_INPUT_BYTES,
  isInput,
  isPlayerCount,
  isState,
  readOutcome,
  readState,
  readTurn,
  type Outcome,
} from "../../protocol/game/gameCall";
import { BigIntEvm } from "./engine/bigIntEvm";
import type { RulesEvm } from "./engine/rulesEvm";
import { WasmEvm, type WebAssemblyApi } from "./engine/wasmEvm";
import { IS_LIVE_INPUT, playInput, startInput, stateInput, startWithItemsInput } from "./gameInput";
import type { GasMeter, Rules } from "./rules";

const MAX_WORD = (1n << 256n) - 1n;
const NOTHING = new Uint8Array(0);

/**
 * Creates an EVM that can run any number of rules contracts. It uses WebAssembly, and falls back to plain JavaScript if
 * the environment does not allow that.
 */
export async function createRulesEvm(api?: WebAssemblyApi): Promise<RulesEvm> {
  return WasmEvm.create(api).catch(() => new BigIntEvm());
}

/**
 * Implements `Rules` by executing a rules contract's deployed bytecode. The caller must first check with `inspectCode`
 * that the code contains no forbidden opcode.
 */
export class EvmRules<Code = Uint8Array> implements Rules {
  constructor(
    private readonly evm: RulesEvm<Code>,
    private readonly code: Code,
    private readonly callGas = MAX_CALL_GAS,
    private readonly maxInputBytes = MAX_INPUT_BYTES,
  ) {}

  async start(setup: Uint8Array, players: bigint, meter?: GasMeter): Promise<Uint8Array | undefined> {
    if (!isInput(setup, this.maxInputBytes) || !isPlayerCount(players)) return undefined;
    return readState(this.callRules(startInput(setup, players), meter));
  }

  async startWithItems(setup: Uint8Array, items: readonly bigint[], meter?: GasMeter): Promise<Uint8Array | undefined> {
    if (!isInput(setup, this.maxInputBytes) || !isPlayerCount(BigInt(items.length))) return undefined;
    return readState(this.callRules(startWithItemsInput(setup, items), meter));
  }

  async play(state: Uint8Array, player: bigint, move: Uint8Array, meter?: GasMeter): Promise<Uint8Array | undefined> {
    if (!isState(state) || !isInput(move, this.maxInputBytes) || player < 0n || player > MAX_WORD) return undefined;
    return readState(this.callRules(playInput(state, player, move), meter));
  }

  async turn(state: Uint8Array): Promise<bigint | undefined> {
    return isState(state) ? readTurn(this.callRules(stateInput("turn", state))) : undefined;
  }

  async expire(state: Uint8Array, meter?: GasMeter): Promise<Uint8Array | undefined> {
    return isState(state) ? readState(this.callRules(stateInput("expire", state), meter)) : undefined;
  }

  async outcome(state: Uint8Array, players: bigint, meter?: GasMeter): Promise<Outcome | undefined> {
    if (!isState(state) || !isPlayerCount(players)) return undefined;
    return readOutcome(this.callRules(stateInput("outcome", state), meter), players);
  }

  async isLive(): Promise<boolean> {
    return readTurn(this.callRules(IS_LIVE_INPUT)) === 1n;
  }

  /** Returns the score of a single-player game. The rules must implement `IGameScore`. */
  async score(state: Uint8Array, meter?: GasMeter): Promise<bigint | undefined> {
    return isState(state) ? readTurn(this.callRules(stateInput("score", state), meter)) : undefined;
  }

  /**
   * Calls the rules and returns the return data. If the call reverts or fails, it returns empty bytes, which are not a
   * valid result of any rules function.
   */
  private callRules(data: Uint8Array, meter?: GasMeter): Uint8Array {
    const { kind, output, gasUsed } = this.evm.run(this.code, data, this.callGas);
    if (meter !== undefined) meter.used += BigInt(gasUsed);
    return kind === "returned" ? output : NOTHING;
  }
}
