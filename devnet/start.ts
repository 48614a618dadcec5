import { Command, InvalidArgumentError } from "commander";
import { anyPortFlag } from "../runtime/flagValue";
import { programUsage } from "../runtime/hints";
import { freePort } from "./nodes/nodes";
import { INTERRUPTED, exitOnAbort, runAndExit } from "./runAndExit";
import { say } from "./say";
import { startFront } from "./site/front";

/**
 * The options of `npm start`, which runs two chains with all contracts, four relayers and demo traffic in both
 * directions. With `--once`, it runs one round of traffic and prints a JSON summary as the last line. It then exits
 * with 0 only if every expected result was observed on chain.
 */

interface Options {
  readonly once: boolean;
  readonly name: string;
  readonly port?: number;
}

/** Accepts only a plain name, because each start empties the folder. */
function folderName(name: string): string {
  if (!/^[\w-]+$/.test(name)) throw new InvalidArgumentError("Use only letters, digits, hyphens and underscores.");
  return name;
}

runAndExit(async (signal) => {
  const program = new Command(programUsage("start"))
    .description("Run two chains with all contracts, four relayers, the rollup and the web app, until Ctrl-C")
    .option("--once", "run one round of traffic, check its results, and exit", false)
    .option("--name <name>", "folder in .data for the network's keys, databases and logs", folderName, "local")
    .option("--port <number>", "port of the web app, or 0 for any free port (default: 7480 if it is free)", anyPortFlag)
    .parse();
  const { once, name, port } = program.opts<Options>();
  if (port && (await freePort(port)) !== port) program.error(`Cannot use port ${port}. Choose another with --port.`);
  const onReady = exitOnAbort(signal);
  const front = await startFront(port);
  say(`Open ${front.url} to play. Use a private window to join as a second player.`);
  // Loading the remaining modules takes a moment, so the URL is printed first.
  const { runNetwork } = await import("./runNetwork");
  try {
    await runNetwork({ once, name, front, onReady }, signal);
  } finally {
    if (signal.aborted) say("stopped");
    if (signal.aborted && once) process.exitCode = INTERRUPTED;
  }
});
