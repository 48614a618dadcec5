import { once } from "node:events";
import { Command } from "commander";
import { exitOnAbort, runAndExit } from "../../../../devnet/runAndExit";
import { runCommand, serve } from "../../../../runtime/command";

// A program for `exit.test.ts`. Its argument selects how it ends. It always leaves a timer running.

setInterval(() => undefined, 100);

const STOP_TIMEOUT_MS = 100;

async function untilStopped(signal: AbortSignal): Promise<void> {
  console.log("running");
  await once(signal, "abort");
}

const SCENARIOS: Record<string, () => void> = {
  returns: () => runAndExit(untilStopped),
  throws: () => runAndExit(() => Promise.reject(new Error("the chain did not start"))),
  cancelsRequests: () =>
    runAndExit(async (signal) => {
      await untilStopped(signal);
      void Promise.reject(new Error("an unhandled request was cancelled"));
      throw new Error("an awaited request was cancelled");
    }),
  isSignalledTwice: () =>
    runAndExit(async (signal) => {
      await untilStopped(signal);
      process.kill(process.pid, "SIGINT");
      await once(process, "SIGINT");
      process.kill(process.pid, "SIGINT");
      console.log("cleaned up");
    }),
  hangs: () => runAndExit((signal) => untilStopped(signal).then(() => new Promise(() => undefined)), STOP_TIMEOUT_MS),
  isStarting: () =>
    runAndExit((signal) => {
      exitOnAbort(signal);
      return untilStopped(new AbortController().signal);
    }),
  hasStarted: () =>
    runAndExit((signal) => {
      const onReady = exitOnAbort(signal);
      onReady();
      return untilStopped(signal);
    }),
  serverFails: () =>
    runCommand(
      new Command().argument("<scenario>").action(async () => {
        const started = { address: "", parts: [() => Promise.reject(new Error("the disk is full"))], closables: [] };
        process.exitCode = await serve({ operator: "test", level: "info" }, async () => started);
      }),
    ),
};

SCENARIOS[process.argv[2] ?? ""]?.();
