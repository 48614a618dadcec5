import { spawn } from "node:child_process";
import { dirname, join, resolve } from "node:path";

const REPOSITORY = resolve(__dirname, "../../..");
const CLI = join(dirname(require.resolve("hardhat/package.json")), "internal/cli/cli.js");

export interface Outcome {
  /** Exit code; null if it was killed. */
  readonly code: number | null;
  readonly output: string;
}

/** The environment without what the Hardhat and the npm that run this test have set for their own. */
export function plainEnvironment(): NodeJS.ProcessEnv {
  const entries = Object.entries(process.env).filter(([key]) => !/^(HARDHAT_(NETWORK|CONFIG|VERBOSE)$|npm_)/.test(key));
  return { ...Object.fromEntries(entries), HARDHAT_DISABLE_TELEMETRY_PROMPT: "true" };
}

/** `npx hardhat …` as a user runs it, without a terminal; killed once it has said `killAt`, or at that signal. */
export function hardhat(
  args: readonly string[],
  environment: Readonly<Record<string, string>>,
  killAt?: string | AbortSignal,
  cwd = REPOSITORY,
): Promise<Outcome & { readonly stdout: string }> {
  const env = { ...plainEnvironment(), ...environment };
  return new Promise((done, failed) => {
    const child = spawn(process.execPath, [CLI, ...args], { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
    let output = "";
    let stdout = "";
    const hear = (data: Buffer): void => {
      output += data.toString();
      if (typeof killAt === "string" && output.includes(killAt)) child.kill("SIGKILL");
    };
    if (killAt instanceof AbortSignal) killAt.addEventListener("abort", () => child.kill("SIGKILL"));
    child.stdout.on("data", hear);
    child.stdout.on("data", (data: Buffer) => {
      stdout += data.toString();
    });
    child.stderr.on("data", hear);
    child.on("error", failed);
    child.on("close", (code) => done({ code, output, stdout }));
  });
}
