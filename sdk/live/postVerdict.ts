import { percentsIn } from "../../protocol/game/live";
import type { BoardError } from "../../protocol/game/tableProtocol";
import { bytesToHex } from "../../protocol/hex";
import type { Table } from "../site/table/table";
import { sleep } from "../sleep";

/** How long a seat without a share leaves the verdict to the others, so that only one transaction is sent. */
const LOSER_WAIT_MS = 2_000;
/** How often a table that has not loaded its running session yet is checked again. */
const LOADING_MS = 50;

/**
 * Posts the referee's verdict as this player's move at the match's table. A seat without a share first waits two seconds,
 * and posts it only if no other player has. `Table.follow` must be running, because it sends the move and then settles
 * the table.
 *
 * @param verdict The `move` of the result that `MatchPlayer` reports.
 * @param signal Stops the wait. A move that is already queued is still sent.
 * @returns `undefined` if the verdict is queued or no longer needed, or if `signal` was aborted. Otherwise, returns
 *   `ILLEGAL` if the verdict does not fit the table's lock, `BUSY` if this session key does not play a seat at the
 *   table, or `NOT_STORED` if the store failed.
 * @example
 * ```ts
 * const onResult = (result: MatchResult): void => {
 *   if (result.type === "verdict") void postVerdict(table, result.move, signal);
 * };
 * ```
 */
export async function postVerdict(
  table: Pick<Table, "view" | "play">,
  verdict: Uint8Array,
  signal: AbortSignal,
): Promise<BoardError | undefined> {
  const isNeeded = (): boolean => !signal.aborted && table.view.phase === "playing" && !table.view.isSending;
  // After a reload, the verdict can arrive before the table's session does.
  while (table.view.phase === "waiting" && !signal.aborted) await sleep(LOADING_MS, signal);

  const hasShare = percentsIn(verdict)[table.view.seat ?? -1] !== 0;
  if (isNeeded() && !hasShare) await sleep(LOSER_WAIT_MS, signal);
  if (!isNeeded()) return undefined;

  const error = await table.play({ move: bytesToHex(verdict) });
  // Another player's verdict may have arrived while this one was being checked.
  return isNeeded() ? error : undefined;
}
