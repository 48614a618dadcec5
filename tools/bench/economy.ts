import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { delegationGas } from "./economy/delegation";
import { miningGas } from "./economy/mining";
import { distributionGas } from "./economy/distribution";
import type { EconomyGas } from "./economy/receipts";
import { registryGas } from "./economy/registry";
import { revenueGas } from "./economy/revenue";
import { stakingGas } from "./economy/staking";
import { tokenGas } from "./economy/token";

/** Measures gas of the economy from receipts, on Hardhat's prague rules, with one function per module. */
const MODULES: readonly (() => Promise<EconomyGas>)[] = [
  tokenGas,
  stakingGas,
  revenueGas,
  delegationGas,
  registryGas,
  miningGas,
  distributionGas,
];

async function main(): Promise<void> {
  const results: Record<string, EconomyGas[string]> = {};
  for (const module of MODULES) {
    for (const [key, gas] of Object.entries(await module())) {
      results[key] = gas;
      console.log(`${key}: ${JSON.stringify(gas)}`);
    }
  }
  const folder = join(__dirname, "results");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "economy-gas.json"), `${JSON.stringify(results, null, 2)}\n`);
}

if (require.main === module) {
  main().catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  });
}
