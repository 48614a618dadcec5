import { spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { compileContracts } from "../devnet/compileContracts";

// Entry point of `npm run bench`, `npm run fuzz` and `npm run example`. It compiles the contracts and then runs the
// program selected by the first argument.

const PLAIN = ["--import", "tsx"];
/**
 * Node.js arguments for programs that run on Hardhat Network. Hardhat loads TypeScript itself, so tsx is not needed.
 */
const HARDHAT = ["--require", "hardhat/register"];

/** The Node.js arguments that start each program, keyed by npm script and then by subcommand. */
export const COMMANDS = {
  bench: {
    all: [...PLAIN, "tools/bench/all.ts"],
    gas: [...HARDHAT, "tools/bench/gas.ts"],
    economy: [...HARDHAT, "tools/bench/economy.ts"],
    game: [...HARDHAT, "tools/bench/game.ts"],
    channel: [...PLAIN, "tools/bench/channel.ts"],
    layer2: [...HARDHAT, "tools/bench/layer2.ts"],
    failover: [...PLAIN, "tools/bench/failover.ts"],
    relay: [...PLAIN, "tools/bench/relay.ts"],
    peers: [...PLAIN, "tools/bench/peers.ts"],
    "catch-up": [...PLAIN, "tools/bench/catchUp.ts"],
    indexer: [...PLAIN, "tools/bench/indexer.ts"],
    tables: [...PLAIN, "tools/bench/tables.ts"],
    live: [...PLAIN, "tools/bench/live.ts"],
    visitors: [...PLAIN, "tools/bench/visitors.ts"],
    attack: [...PLAIN, "tools/bench/attack.ts"],
    start: [...PLAIN, "tools/bench/start.ts"],
    idle: [...PLAIN, "tools/bench/idle.ts"],
    trial: [...PLAIN, "tools/bench/trial.ts"],
    breadth: [...HARDHAT, "tools/breadth/runBreadth.ts"],
    soak: [...PLAIN, "tools/bench/soak.ts"],
  },
  fuzz: {
    ledger: [...HARDHAT, "tools/fuzz/ledger.ts"],
    rules: [...HARDHAT, "tools/fuzz/rules.ts"],
  },
  example: {
    channel: [...PLAIN, "examples/channel.ts"],
    layer2: [...PLAIN, "examples/layer2.ts"],
    login: [...PLAIN, "examples/login/serve.ts"],
    onchain: [...PLAIN, "examples/onchain.ts"],
  },
} as const;

/** Runs Node.js in the repository root and returns its exit code. */
export async function runNode(args: readonly string[], output: "inherit" | "ignore" = "inherit"): Promise<number> {
  const child = spawn(process.execPath, args, { cwd: resolve(__dirname, ".."), stdio: ["ignore", output, "inherit"] });
  return ((await once(child, "exit")) as [number | null])[0] ?? 1;
}

async function main(): Promise<number> {
  const [command, subject, ...args] = process.argv.slice(2);
  const programs = Object.entries<readonly string[]>(COMMANDS[command as keyof typeof COMMANDS]);
  const program = programs.find(([name]) => name === subject)?.[1];
  if (program === undefined) {
    throw new Error(`usage: npm run ${command} -- ${programs.map(([name]) => name).join("|")}`);
  }
  await compileContracts();
  return runNode([...program, ...args]);
}

if (require.main === module) {
  main().then(
    (code) => {
      process.exitCode = code;
    },
    (error: unknown) => {
      console.error((error as Error).message);
      process.exitCode = 1;
    },
  );
}
