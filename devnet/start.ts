import { Command, InvalidArgumentError } from "commander";
import { say } from "./say";
import { startFront } from "./site/front";

/**
 * Entry point of `npm start`: two chains with all contracts, four relayers, traffic both ways. `--once` runs one round,
 * prints a JSON summary as the last line, and exits with 0 only if all of it was seen on the chains.
 */

/** Exit code after Ctrl-C. */
const INTERRUPTED = 130;

interface Options {
  readonly once: boolean;
  readonly name: string;
}

/** Accepts only a plain name, because each start empties the folder. */
function folderName(name: string): string {
  if (!/^[\w-]+$/.test(name)) throw new InvalidArgumentError("Use only letters, digits, hyphens and underscores.");
  return name;
}

async function main(): Promise<void> {
  const { once, name } = new Command("npm start --")
    .option("--once", "run one round of traffic, check its results, and exit", false)
    .option("--name <name>", "folder in .data for the network's keys, databases and logs", folderName, "local")
    .parse()
    .opts<Options>();
  const stopped = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => stopped.abort());
  // Stopping cancels the requests of the background traffic, and ethers' NonceManager leaves such a rejection unhandled.
  stopped.signal.addEventListener("abort", () => process.on("unhandledRejection", () => undefined));

  try {
    await run({ once, name }, stopped.signal);
  } catch (error) {
    // Ctrl-C also ends the chains and relayers, so errors after it are expected.
    if (!stopped.signal.aborted) throw error;
  }
  if (!stopped.signal.aborted) return;
  say("stopped");
  if (once) process.exitCode = INTERRUPTED;
}

async function run(options: Options, signal: AbortSignal): Promise<void> {
  // During the start there is nothing to drain: exiting ends all processes.
  const quit = (): never => process.exit(INTERRUPTED);
  signal.addEventListener("abort", quit);
  const front = await startFront();
  say(`Open ${front.url} to play: in this browser, and in a private window as somebody else`);
  // Loading the rest takes a moment, so the address is shown first.
  const { runNetwork } = await import("./runNetwork");
  await runNetwork({ ...options, front, onReady: () => signal.removeEventListener("abort", quit) }, signal);
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
  process.exitCode = 1;
});
