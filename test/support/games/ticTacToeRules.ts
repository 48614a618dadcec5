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
  const withBits = (bits: number) => ({ state: getBytes(toBeHex(BigInt(hexlify(call.state)) | BigInt(bits), 3)) });
  const [cell] = call.move;
  // The empty move resigns, which stores the player's number plus one above the 18 bits of the cells.
  if (cell === undefined) return ticTacToe.result(view) ? undefined : withBits((call.player + 1) << 18);
  return ticTacToe.choices(view, call.player).includes(cell) ? withBits(1 << (cell + 9 * call.player)) : undefined;
}
