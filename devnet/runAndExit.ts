import { ensureExit } from "../runtime/ensureExit";
import { limitConnectionReuse } from "../sdk/transport/connectionReuse";
import { printError } from "../sdk/terminal";
import { StartError } from "./awaitStart";

/** Conventional exit code of a program that Ctrl-C ended before it had finished. */
export const INTERRUPTED = 130;

/** Longer than the orderly shutdown of a local network, in which each of its processes gets ten seconds. */
const STOP_TIMEOUT_MS = 90_000;

/**
 * Runs a program that starts local chains or other child processes, and ends this process when the program returns.
 * Exiting kills every child that is still running (see `endWithParent`).
 *
 * @param main Must stop what it started and return once `signal` aborts, which happens on SIGINT and SIGTERM. If it
 * throws before that, the error is printed and the exit code is 1. Errors after that are ignored, because a terminal
 * sends Ctrl-C to the children too. To choose another exit code, set `process.exitCode`.
 * @param stopTimeoutMs Time that `main` has to return after a signal. After that, the process exits with code 1.
 */
export function runAndExit(main: (signal: AbortSignal) => Promise<void>, stopTimeoutMs = STOP_TIMEOUT_MS): void {
  limitConnectionReuse();
  const stopping = new AbortController();
  // Repeated signals are ignored, because npm forwards the Ctrl-C that this process has already received.
  for (const name of ["SIGINT", "SIGTERM"] as const) process.on(name, () => stopping.abort());
  stopping.signal.addEventListener("abort", () => {
    // Stopping cancels pending requests, and ethers' NonceManager leaves such a rejection unhandled.
    process.on("unhandledRejection", () => undefined);
    const message = `The shutdown did not finish within ${stopTimeoutMs / 1_000} s. Killing the remaining processes.`;
    setTimeout(() => fail(message), stopTimeoutMs).unref();
  });
  main(stopping.signal).then(ensureExit, (error: unknown) => {
    if (stopping.signal.aborted) ensureExit();
    else if (error instanceof StartError) fail(error.message);
    else fail(error instanceof Error ? (error.stack ?? error.message) : String(error));
  });
}

/**
 * Ends this process at once if `signal` aborts, until the returned function is called. Use it while a program starts and
 * has nothing to finish, because it could otherwise wait for a child that the same Ctrl-C has ended.
 */
export function exitOnAbort(signal: AbortSignal): () => void {
  const quit = (): never => process.exit(INTERRUPTED);
  signal.addEventListener("abort", quit);
  return () => signal.removeEventListener("abort", quit);
}

function fail(message: string): void {
  process.exitCode = 1;
  printError(message);
  ensureExit();
}
