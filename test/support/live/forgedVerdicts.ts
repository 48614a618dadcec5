import { getBytes, keccak256 } from "ethers";
import { LOCK_BYTES } from "../../../protocol/game/live";
import { Lock } from "../../../sdk/live/lock";

export const hashOnce = (bytes: Uint8Array): Uint8Array => getBytes(keccak256(bytes));

/**
 * Returns the moves that a loser could try after seeing a verdict that pays the whole pot to the first of two seats, by
 * their descriptions. The rules must reject all of them.
 */
export function forgeriesOf(verdict: Uint8Array): readonly (readonly [string, Uint8Array])[] {
  const first = verdict.slice(2, 2 + LOCK_BYTES);
  const second = verdict.slice(2 + LOCK_BYTES);
  const forgeries = {
    "swapped percentages": [0, 100, ...first, ...second],
    "swapped chains": [0, 100, ...second, ...first],
    "one percent moved": [99, 1, ...hashOnce(first), ...second],
    "a sum below 100": [99, 0, ...hashOnce(first), ...second],
    "percentages of 255": [255, 255, ...first, ...second],
    "another lock's verdict": [...new Lock(2).verdict([0n, 10_000n])],
    "an extra byte": [...verdict, 0],
    "a missing byte": [...verdict.slice(0, -1)],
    "the empty move": [],
  };
  return Object.entries(forgeries).map(([name, bytes]) => [name, Uint8Array.from(bytes)]);
}
