import { MAX_PLAYERS, MAX_CALL_GAS, MIN_CALL_GAS, isCallGas } from "../../protocol/game/gameAnswer";
import { parseWhole } from "../parseValues";
import { TaskError } from "../taskError";
import { ANYONE, type GasMeter, type Rules } from "../../sdk/rules/rules";

/** Reads `--call-gas`; refuses a value that the registry refuses. */
export function parseCallGas(text: string): number {
  const callGas = Number(parseWhole("call-gas", text));
  if (!isCallGas(callGas)) {
    throw new TaskError(`--call-gas ${text}: give ${MIN_CALL_GAS} to ${MAX_CALL_GAS}`);
  }
  return callGas;
}

const TRIAL_MOVES = 32;
const BYTES = Array.from({ length: 256 }, (_, byte) => Uint8Array.of(byte));

/** Runs a call, and notes the gas that it used if it succeeds. */
type Measure = <Answer>(call: (meter: GasMeter) => Promise<Answer | undefined>) => Promise<Answer | undefined>;

/**
 * Returns the gas of the heaviest call in trial games: default setup, each number of players, moves of one byte. It is a
 * lower bound for the game's `callGas`; 0 if no such game starts.
 */
export async function trialGas(rules: Rules): Promise<number> {
  let most = 0;
  const measure: Measure = async (call) => {
    const meter = { used: 0n };
    const answer = await call(meter);
    if (answer !== undefined) most = Math.max(most, Number(meter.used));
    return answer;
  };
  for (let players = 1n; players <= MAX_PLAYERS; players++) {
    let next = await measure((meter) => rules.start(new Uint8Array(), players, meter));
    for (let moves = 0; next !== undefined && moves < TRIAL_MOVES; moves++) {
      const state = next;
      await measure((meter) => rules.outcome(state, players, meter));
      await measure((meter) => rules.expire(state, meter));
      next = await afterAnyMove(rules, state, measure);
    }
  }
  return most;
}

async function afterAnyMove(rules: Rules, state: Uint8Array, measure: Measure): Promise<Uint8Array | undefined> {
  const turn = await rules.turn(state);
  const player = turn === undefined || turn === ANYONE ? 0n : turn;
  for (const move of BYTES) {
    const next = await measure((meter) => rules.play(state, player, move, meter));
    if (next !== undefined) return next;
  }
  return undefined;
}
