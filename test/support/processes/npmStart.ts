import { spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { endWithParent } from "../../../devnet/endWithParent";
import { until } from "../until";
import { plainEnvironment } from "./commandLine";

const LAUNCHER = resolve(__dirname, "../../../tools/build/launch.cjs");
const START_MS = 600_000;

/** The program behind `npm start`, running in a process of its own. */
export interface NpmStart {
  readonly pid: number;
  /** Resolves with the first line of output that matches. Rejects with all output if the program exits before. */
  waitForLine(pattern: RegExp): Promise<string>;
  /** Sends SIGTERM if the program is still running, and resolves with its exit code. */
  stop(): Promise<number | null>;
}

export function npmStart(args: readonly string[]): NpmStart {
  const child = spawn(process.execPath, [LAUNCHER, "start", ...args], {
    env: plainEnvironment(),
    stdio: ["ignore", "pipe", "inherit"],
  });
  endWithParent(child);
  const lines: string[] = [];
  createInterface(child.stdout).on("line", (line) => lines.push(line));
  let hasExited = false;
  const exited = once(child, "close").then(() => {
    hasExited = true;
  });
  return {
    pid: child.pid as number,
    async waitForLine(pattern) {
      const find = (): string | undefined => {
        const found = lines.find((line) => pattern.test(line));
        if (found === undefined && hasExited) {
          throw new Error(`npm start exited without printing ${pattern}:\n${lines.join("\n")}`);
        }
        return found;
      };
      return until(`npm start prints ${pattern}`, find, { timeout: START_MS, details: () => lines.join("\n") });
    },
    async stop() {
      child.kill("SIGTERM");
      await exited;
      return child.exitCode;
    },
  };
}
