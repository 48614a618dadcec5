import { backoffMs } from "../../backoff";
import { RESULT_MS } from "./resultLoop";
import type { TableView } from "./tableView";

// How often a table asks its sources if nothing is pushed to it. All times are in milliseconds.

const POLL_MS = 500;
/** The interval while changes are pushed over a WebSocket. Polling then only serves to catch a lost notification. */
const CALM_MS = 30_000;
/** The interval while changes are pushed, but the table waits for something that is not. */
const WATCHFUL_MS = 3_000;
/** How long the others leave the settlement to the player who moved last, while changes are pushed. */
const SETTLE_MS = 5_000;
/** The pauses after failures. A seated player's clock is running. */
const BACKOFF = {
  player: { firstMs: POLL_MS, maxMs: 1_000 },
  spectator: { firstMs: POLL_MS, maxMs: 8_000 },
} as const;

export interface Circumstances {
  readonly view: TableView;
  /** The number of rounds in a row that have failed. */
  readonly failures: number;
  /** True if the site's change stream is connected. */
  readonly isTold: boolean;
  /** True if the change stream or the seat lane pushes the moves. */
  readonly arePushed: boolean;
  /** True if the sequencer has acknowledged a move that the session does not show yet. */
  readonly isAcknowledged: boolean;
  readonly isResultAwaited: boolean;
}

/** Returns the time after which the sequencer is polled. */
export function sequencerPauseMs(now: Circumstances): number {
  const { differs, awaitsCertificate, phase, isPaid, seat } = now.view;
  if (now.failures > 0) return backoffMs(now.failures - 1, seat === undefined ? BACKOFF.spectator : BACKOFF.player);
  if (differs || awaitsCertificate || now.isAcknowledged) return now.arePushed ? WATCHFUL_MS : POLL_MS;
  if (isPaid && now.isResultAwaited) return now.isTold ? RESULT_MS : WATCHFUL_MS;
  if (!now.arePushed) return POLL_MS;
  return phase === "over" && !isPaid ? SETTLE_MS : CALM_MS;
}

/** Returns the time after which the posted table is read, even if no batch is announced. */
export function postedPauseMs({ view, arePushed }: Pick<Circumstances, "view" | "arePushed">): number {
  if (view.unavailableSince !== undefined) return BACKOFF.player.maxMs;
  if (view.differs || view.awaitsCertificate) return arePushed ? WATCHFUL_MS : POLL_MS;
  return view.phase === "waiting" ? Infinity : CALM_MS;
}
