import { getBytes, hexlify, toBeHex } from "ethers";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { ticTacToe } from "../../../sdk/games/ticTacToe";

/** The sequencer's rules of tic-tac-toe, in TypeScript: the scene needs its answers at once. */
export function ticTacToeRules(call: RulesCall): RulesResult {
  if (call.call === "start") return { state: new Uint8Array(3) };
  if (call.call === "expire") return undefined;
  const view = ticTacToe.read(call.state);
  if (call.call === "outcome") {
    const shares = ticTacToe.result(view);
    return { over: shares !== undefined, shareBps: (shares ?? [5_000, 5_000]).map(BigInt) };
  }
  const cell = call.move[0] ?? 9;
  if (!ticTacToe.choices(view, call.player).includes(cell)) return undefined;
  return { state: getBytes(toBeHex(BigInt(hexlify(call.state)) | (1n << BigInt(cell + 9 * call.player)), 3)) };
}
