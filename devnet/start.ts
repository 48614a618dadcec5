import { Command, InvalidArgumentError } from "commander";
import { INTERRUPTED, runAndExit } from "./runAndExit";
import { say } from "./say";
import { startFront } from "./site/front";

/**
 * Entry point of `npm start`: two chains with all contracts, four relayers, traffic both ways. `--once` runs one round,
 * prints a JSON summary as the last line, and exits with 0 only if all of it was seen on the chains.
 */

interface Options {
  readonly once: boolean;
  readonly name: string;
}

/** Accepts only a plain name, because each start empties the folder. */
function folderName(name: string): string {
  if (!/^[\w-]+$/.test(name)) throw new InvalidArgumentError("Use only letters, digits, hyphens and underscores.");
  return name;
}

runAndExit(async (signal) => {
  const { once, name } = new Command("npm start --")
    .option("--once", "run one round of traffic, check its results, and exit", false)
    .option("--name <name>", "folder in .data for the network's keys, databases and logs", folderName, "local")
    .parse()
    .opts<Options>();
  // During the start there is nothing to drain: exiting ends all processes.
  const quit = (): never => process.exit(INTERRUPTED);
  signal.addEventListener("abort", quit);
  const front = await startFront();
  say(`Open ${front.url} to play: in this browser, and in a private window as somebody else`);
  // Loading the rest takes a moment, so the address is shown first.
  const { runNetwork } = await import("./runNetwork");
  try {
    await runNetwork({ once, name, front, onReady: () => signal.removeEventListener("abort", quit) }, signal);
  } finally {
    if (signal.aborted) say("stopped");
    if (signal.aborted && once) process.exitCode = INTERRUPTED;
  }
});
