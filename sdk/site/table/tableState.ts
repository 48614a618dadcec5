import type { L2Session } from "../../layer2/sequencerApi";
import { progressOf, type PostedTable } from "../postedApi";
import { isFast } from "../tableSettings";
import type { TableReport } from "./tableReport";

/** A service that executes the posted batches. The witness is the sponsor. */
export type PostedSource = "indexer" | "witness";

/** One reading of the posted batches. */
interface PostedReading {
  /** The table, or `undefined` if it is not running in the posted batches. */
  readonly table: PostedTable | undefined;
  /** True if the sequencer has already reported the table's state. */
  readonly isReported: boolean;
}

/**
 * What a table has learned from its sources. The table works in rounds. What arrives during a round waits for the next
 * one, so that a round always compares a report with a posted table that was read before it.
 */
export interface TableState {
  /** The sequencer's report that the current round goes by. */
  readonly report?: TableReport | undefined;
  /** A newer report, which the next round takes. */
  readonly nextReport?: TableReport | undefined;
  /** True if the next round must ask the sequencer. This player's own changes leave it false, which saves a request. */
  readonly isStale: boolean;
  /** True if the current round must ask the sequencer, instead of going by `report`. */
  readonly mustRead: boolean;
  /** The posted table that the current round goes by. It is `undefined` if the table is not running there. */
  readonly posted?: PostedTable | undefined;
  /** A newer reading, which the next round takes. */
  readonly nextPosted?: PostedReading | undefined;
  readonly source: PostedSource;
  /** True once the table is known to be fast. A forced move could not arrive in time, so the comparison stops. */
  readonly isFast: boolean;
  /** The final game state according to the posted batches, once the view goes by it. */
  readonly result?: string | undefined;
  /** A posted final state, which is taken once the table is paid and no longer runs in the posted batches. */
  readonly nextResult?: string | undefined;
}

export type TableEvent =
  /** The seat's socket has pushed a report. */
  | { readonly type: "laneReported"; readonly report: TableReport }
  /** The site's change stream has pushed something. `session` is `undefined` if that is malformed. */
  | { readonly type: "sitePushed"; readonly session: L2Session | undefined; readonly isLaneLive: boolean }
  /** The sequencer has responded to a read. */
  | { readonly type: "sequencerRead"; readonly report: TableReport }
  /** A change may have been missed, because a request failed, a connection ended or it is time to poll. */
  | { readonly type: "reportExpired" }
  | ({ readonly type: "postedRead"; readonly source: PostedSource } & PostedReading)
  | { readonly type: "postedFailed"; readonly source: PostedSource }
  /** The witness has responded, and replaces the indexer until one of its reads fails. */
  | { readonly type: "witnessCalled"; readonly table: PostedTable | undefined }
  | { readonly type: "resultFound"; readonly result: string }
  /** A round starts. It is urgent if no earlier report can be relied on. */
  | { readonly type: "roundStarted"; readonly isUrgent: boolean }
  /** The latest posted reading is needed before the next round. */
  | { readonly type: "postedTaken" }
  | { readonly type: "resultTaken" };

export const INITIAL_STATE: TableState = { isStale: false, mustRead: false, source: "indexer", isFast: false };

/** Returns the state after an event. It returns the same object if the event is ignored. */
export function reduce(state: TableState, event: TableEvent): TableState {
  switch (event.type) {
    case "laneReported": {
      // These reports arrive in order, so one without a new move is newer too.
      const { session, finalState } = event.report;
      const isNewer = session === undefined ? finalState !== undefined : movesAhead(state, session) >= 0n;
      return isNewer ? { ...state, nextReport: event.report } : expired(state);
    }
    case "sitePushed": {
      // A timeout does not count as a move, so it causes a read.
      const { session } = event;
      if (session !== undefined && movesAhead(state, session) > 0n) return { ...state, nextReport: { session } };
      // The seat lane reports every change first, so a second report of it is no reason to read the session.
      return event.isLaneLive ? state : expired(state);
    }
    case "sequencerRead":
      return withRead(state, event.report);
    case "reportExpired":
      return expired(state);
    case "postedRead":
      // A response of the indexer can arrive after the witness has replaced it.
      if (event.source !== state.source) return state;
      return { ...state, nextPosted: { table: event.table, isReported: event.isReported } };
    case "postedFailed":
      return event.source === "witness" ? { ...state, source: "indexer" } : state;
    case "witnessCalled":
      return { ...state, source: "witness", posted: event.table, nextPosted: undefined };
    case "resultFound":
      return { ...state, nextResult: event.result };
    case "roundStarted":
      return startRound(takePosted(state), event.isUrgent);
    case "postedTaken":
      return takePosted(state);
    case "resultTaken":
      return { ...state, result: state.result ?? state.nextResult };
  }
}

/** Returns true if a reading is waiting that differs from the posted table of the current round. */
export function hasPostedNews({ posted, nextPosted }: TableState): boolean {
  if (nextPosted === undefined) return false;
  const { table } = nextPosted;
  return table?.progress !== posted?.progress || table?.state !== posted?.state || table?.deadline !== posted?.deadline;
}

/** Returns true if the table is running in the posted batches, according to this round or the next one. */
export const isPostedRunning = ({ posted, nextPosted }: TableState): boolean =>
  posted !== undefined || nextPosted?.table !== undefined;

const expired = (state: TableState): TableState => ({ ...state, isStale: true });

/** Returns how many moves a session is ahead of the latest report. It is negative if they cannot be compared. */
function movesAhead({ report, nextReport }: TableState, { opening, players }: L2Session): bigint {
  const last = (nextReport ?? report)?.session;
  return last?.opening === opening ? progressOf(players) - progressOf(last.players) : -1n;
}

/** A session that was pushed during the read is discarded if the response is ahead of it. */
function withRead(state: TableState, report: TableReport): TableState {
  const pushed = state.nextReport?.session;
  const isOvertaken = pushed && report.session && progressOf(pushed.players) < progressOf(report.session.players);
  return { ...state, report, mustRead: false, nextReport: isOvertaken ? undefined : state.nextReport };
}

/**
 * An honest sequencer is never behind a batch that was posted before it was asked. A posted state that it has not
 * reported therefore makes the table ask again, before the two are compared.
 */
function takePosted(state: TableState): TableState {
  if (state.nextPosted === undefined) return state;
  const { table, isReported } = state.nextPosted;
  const taken = { ...state, posted: table, nextPosted: undefined };
  if (table === undefined) return taken;
  if (isFast(table)) return { ...taken, isFast: true, posted: undefined };
  return !isReported && hasPostedNews(state) ? expired(taken) : taken;
}

function startRound(state: TableState, isUrgent: boolean): TableState {
  const known = state.isStale || isUrgent ? undefined : (state.nextReport ?? state.report);
  return { ...state, report: known ?? state.report, nextReport: undefined, isStale: false, mustRead: !known };
}
