import { fork, type ChildProcess } from "node:child_process";
import { resolve } from "node:path";
import { buildSync } from "esbuild";
import { parseEther } from "ethers";
import { ACCOUNTS } from "../../devnet/network";
import { until } from "../../devnet/site/passTime";
import type { Playground } from "../../devnet/site/playground";
import { ASSET, RollupClient } from "../../sdk/layer2/rollupClient";
import type { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { NATIVE_PACKAGES } from "../build/nativePackages";

/** A pause for garbage collection in the players' process would count as latency, so it gets a large heap. */
const PLAYERS_FLAGS = ["--min-semi-space-size=32", "--max-semi-space-size=32", "--initial-old-space-size=1024"];

/** Deposits funds for an owner, and waits until they have arrived on layer 2. */
export async function fund({ network: { home } }: Playground, api: SequencerApi, address: string): Promise<void> {
  const { rollup, vault } = home.deployment.rollup!;
  const venue = { chainId: BigInt(home.node.chainId), rollup: `${rollup.target}`, vault: `${vault.target}` };
  const client = new RollupClient(venue, home.provider);
  await client.deposit(home.account(ACCOUNTS.alice), ASSET.BNB, parseEther("1"), address);
  await until("the deposit", async () => (await api.accountsOf(address)).length > 0);
}

/**
 * Starts the program that simulates a benchmark's players, with `options` as its argument in JSON. It is bundled first,
 * because it then needs far less CPU time than under `tsx`.
 */
export function forkPlayers(benchmark: "tables" | "live", options: object): ChildProcess {
  const outfile = resolve(__dirname, `../../dist/bench/${benchmark}-players.js`);
  const entryPoints = [resolve(__dirname, benchmark, "players.ts")];
  buildSync({
    entryPoints,
    outfile,
    bundle: true,
    platform: "node",
    external: [...NATIVE_PACKAGES],
    logLevel: "error",
  });
  return fork(outfile, [JSON.stringify(options)], { execArgv: PLAYERS_FLAGS });
}
