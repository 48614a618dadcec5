import { spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { endWithParent } from "../../../devnet/endWithParent";
import { until } from "../until";
import { plainEnvironment } from "./commandLine";

const REPOSITORY = resolve(__dirname, "../../..");
const START_MS = 600_000;

/** The program behind `npm start`, running in a process of its own. */
export interface NpmStart {
  readonly pid: number;
  /** Resolves with the exit code. */
  readonly exited: Promise<number | null>;
  /** Resolves with the first line of output or errors that matches. Rejects with all output if the program exits before. */
  waitForLine(pattern: RegExp): Promise<string>;
  /** Sends SIGTERM if the program is still running, and resolves with its exit code. */
  stop(): Promise<number | null>;
}

export function npmStart(args: readonly string[], checkout = REPOSITORY): NpmStart {
  const child = spawn(process.execPath, ["tools/build/launch.cjs", "start", ...args], {
    cwd: checkout,
    env: plainEnvironment(),
    stdio: ["ignore", "pipe", "pipe"],
  });
  endWithParent(child);
  const lines: string[] = [];
  for (const output of [child.stdout, child.stderr]) createInterface(output).on("line", (line) => lines.push(line));
  child.stderr.pipe(process.stderr);
  let hasExited = false;
  const exited = once(child, "close").then(() => {
    hasExited = true;
    return child.exitCode;
  });
  return {
    pid: child.pid as number,
    exited,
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
      return exited;
    },
  };
}
