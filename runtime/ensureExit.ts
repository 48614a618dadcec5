import { flushed } from "../sdk/terminal";

/** Time allowed for handles that are already closing, so that Node can exit on its own before it is forced to. */
const GRACE_MS = 2_000;

/**
 * Makes sure that the process exits, with `process.exitCode`, once its program has returned.
 *
 * Node only exits when no timer or socket is left. Work that was abandoned during a shutdown, such as a request that
 * is being retried, would keep a stopped program alive forever, and its service manager would never restart it.
 */
export function ensureExit(): void {
  // Output to a pipe can be asynchronous, and `process.exit` would cut it off.
  setTimeout(() => void flushed().then(() => process.exit()), GRACE_MS).unref();
}
