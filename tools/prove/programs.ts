import { spawnSync, type SpawnSyncOptions } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { SOLC_VERSION } from "../compiler/settings";
import { isInstalled } from "../installedTools";
import { PYTHON_VERSION, hasPython } from "../python";

export const ROOT = resolve(__dirname, "../..");
/** Holds Halmos and the builds. Deleting it only costs time. */
export const DATA = join(ROOT, ".data/prove");
export const SOLC = join(DATA, "solc");

const HALMOS_VERSION = "0.3.3";
const VIRTUAL_ENVIRONMENT = join(DATA, `halmos-${HALMOS_VERSION}-python${PYTHON_VERSION}`);
const PLATFORM = `${process.platform}-${process.arch === "x64" ? "amd64" : process.arch}`;
const FORGE_FOLDER = join(__dirname, `node_modules/@foundry-rs/forge-${PLATFORM}/bin`);
const PATH = [FORGE_FOLDER, join(VIRTUAL_ENVIRONMENT, "bin"), process.env.PATH].join(delimiter);

export interface Output {
  readonly passed: boolean;
  readonly text: string;
}

/**
 * Runs a program to its end, or stops it after `options.timeout` milliseconds. Forge and Halmos's Python environment are
 * on its path, and the user's Foundry settings are not passed on.
 */
export function run(program: string, args: readonly string[], options: SpawnSyncOptions = {}): Output {
  const inherited = Object.entries(process.env).filter(([name]) => !/^(FOUNDRY_|DAPP_|PLANT$|PROPERTY$)/.test(name));
  const env = { ...Object.fromEntries(inherited), PATH, NO_COLOR: "1", ...options.env };
  const { status, stdout, stderr, error } = spawnSync(program, args, { ...options, env, maxBuffer: 1 << 28 });
  const timedOut = error !== undefined && "code" in error && error.code === "ETIMEDOUT";
  const failure = timedOut ? "The program exceeded its time limit. Run it again on an idle machine." : error?.message;
  return { passed: status === 0, text: [stdout, stderr, failure].join("") };
}

/** Runs a program, and throws an error with `failure` and the program's output if it fails. */
export function mustRun(failure: string, ...command: Parameters<typeof run>): void {
  const { passed, text } = run(...command);
  if (!passed) throw new Error(`${text}\n${failure}`);
}

/** Installs forge if it is missing, and writes the script through which it reaches the project's compiler. */
export function installForge(): void {
  if (process.platform === "win32") throw new Error("`npm run prove` needs a POSIX shell. On Windows, run it in WSL.");
  if (!isInstalled(__dirname)) {
    console.log("Installing forge...");
    mustRun("npm could not install forge.", "npm", ["ci", "--include=optional"], { cwd: __dirname });
  }
  if (!existsSync(FORGE_FOLDER)) {
    throw new Error(
      `Forge is not installed for ${PLATFORM}. It is available for Linux and macOS, on x64 and ARM64. ` +
        "If its download failed, delete tools/prove/node_modules and try again.",
    );
  }
  const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
  const command = [process.execPath, "--require", require.resolve("tsx/cjs"), join(__dirname, "solcCommand.ts")];
  const script = [
    "#!/bin/sh",
    `[ "$1" = --version ] && echo "Version: ${SOLC_VERSION}+commit.00000000" && exit`,
    `exec ${command.map(quoted).join(" ")}`,
  ];
  mkdirSync(DATA, { recursive: true });
  writeFileSync(SOLC, `${script.join("\n")}\n`, { mode: 0o755 });
}

/** Installs Halmos and its solvers into a Python virtual environment if they are missing. */
export function installHalmos(): void {
  if (existsSync(join(VIRTUAL_ENVIRONMENT, "bin/halmos"))) return;
  console.log("Installing Halmos...");
  const failure =
    `The symbolic proofs need Python ${PYTHON_VERSION} or later as \`python3\`, with its venv module. ` +
    "Install it, or run only the fuzzing with `npm run prove -- --quick`.";
  if (!hasPython()) throw new Error(failure);
  mustRun(failure, "python3", ["-m", "venv", VIRTUAL_ENVIRONMENT]);
  const pip = join(VIRTUAL_ENVIRONMENT, "bin/pip");
  mustRun("pip could not install Halmos.", pip, ["install", `halmos==${HALMOS_VERSION}`]);
}
