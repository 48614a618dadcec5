import type { IndexedEvent } from "../../../../../../protocol/api/indexerApi";
import { bytesToHex, hexToBytes } from "../../../../../../protocol/hex";
import type { Rules } from "../../../../../../sdk/rules/rules";

/** How a game ended, if it was not played to its end: by a missed deadline, or by the resignation of a seat. */
export type EndingCause = "timeout" | { readonly resigned: number };

/** The part of a session that changes with a move. */
export interface Step {
  readonly state: string;
  readonly players: readonly { readonly nonce: bigint }[];
}

/** The move with which a player resigns. */
const RESIGNATION = "0x";

/** Finds the cause from the last two states that a page has seen. It finds none if the page has missed a step. */
export async function causeBetween(rules: Rules, before: Step, after: Step): Promise<EndingCause | undefined> {
  const state = hexToBytes(before.state);
  const seat = after.players.findIndex(({ nonce }, at) => nonce !== before.players[at]?.nonce);
  const next = await (seat < 0 ? rules.expire(state) : rules.play(state, BigInt(seat), hexToBytes(RESIGNATION)));
  if (next === undefined || bytesToHex(next) !== after.state) return undefined;
  return seat < 0 ? "timeout" : { resigned: seat };
}

/** Finds the cause in a finished session's events, which are given newest first. */
export function causeIn(events: readonly Pick<IndexedEvent, "name" | "args">[]): EndingCause | undefined {
  // A timeout that pays out the pot found the game over already.
  const steps = events.filter(({ args }) => args.finished === undefined);
  const last = steps.find(({ name }) => name === "SessionMove" || name === "SessionTimeout");
  if (last?.name === "SessionTimeout") return "timeout";
  return last?.args.move === RESIGNATION ? { resigned: Number(last.args.player) } : undefined;
}
