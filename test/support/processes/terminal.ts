import { spawn } from "node:child_process";
import { once } from "node:events";
import { until } from "../until";
import { plainEnvironment } from "./commandLine";

/** Only ends the wait for words that never come. */
const TIMEOUT_MS = 300_000;

/** A shell as a user has it, which runs a script. */
export class Terminal {
  output = "";
  readonly ended: Promise<readonly unknown[]>;
  private readonly shell;

  /** @param typed What the user types, such as the answers to prompts. */
  constructor(folder: string, script: string, environment: NodeJS.ProcessEnv = {}, typed = "") {
    const env = { ...plainEnvironment(), ...environment };
    this.shell = spawn("sh", ["-ec", script], { cwd: folder, env, detached: true });
    // The script may end without reading its input.
    this.shell.stdin.on("error", () => undefined).end(typed);
    for (const stream of [this.shell.stdout, this.shell.stderr]) {
      stream.on("data", (data: Buffer) => {
        this.output += data.toString();
      });
    }
    this.ended = once(this.shell, "close");
  }

  async says(words: string): Promise<void> {
    const hasSaid = (): boolean => {
      if (this.output.includes(words)) return true;
      if ((this.shell.exitCode ?? this.shell.signalCode) === null) return false;
      throw new Error(`it does not say ${words}, but:\n${this.output}`);
    };
    await until(`the terminal prints "${words}"`, hasSaid, { timeout: TIMEOUT_MS, details: () => this.output });
  }

  /** Ctrl-C: for everything that runs in it. */
  async interrupt(): Promise<void> {
    if ((this.shell.exitCode ?? this.shell.signalCode) === null) process.kill(-(this.shell.pid ?? 0), "SIGINT");
    await this.ended;
  }

  /** Kills everything that runs in it, as a power loss would. */
  async kill(): Promise<void> {
    process.kill(-(this.shell.pid ?? NaN), "SIGKILL");
    await this.ended;
  }
}
