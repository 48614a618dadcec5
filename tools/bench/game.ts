import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { channelGas } from "./game/channels";
import { coverGas } from "./game/cover";
import { governanceGas } from "./game/governance";
import { itemBridgeGas } from "./game/itemBridge";
import { marketGas } from "./game/market";
import { nameGas, savingsGas } from "./game/people";
import { pollGas } from "./game/polls";
import { purityGas } from "./game/purity";
import { sessionGas } from "./game/session";
import { worldGas } from "./game/world";
import type { EconomyGas } from "./economy/receipts";

/** Measures gas of the games from receipts, on Hardhat's prague rules, with one function per subject. */
const SUBJECTS: readonly (() => Promise<EconomyGas>)[] = [
  sessionGas,
  purityGas,
  marketGas,
  channelGas,
  worldGas,
  nameGas,
  savingsGas,
  governanceGas,
  itemBridgeGas,
  pollGas,
  coverGas,
];

async function main(): Promise<void> {
  const results: Record<string, EconomyGas[string]> = {};
  for (const subject of SUBJECTS) {
    for (const [key, gas] of Object.entries(await subject())) {
      results[key] = gas;
      console.log(`${key}: ${JSON.stringify(gas)}`);
    }
  }
  const folder = join(__dirname, "results");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "game-gas.json"), `${JSON.stringify(results, null, 2)}\n`);
}

if (require.main === module) {
  main().catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  });
}
