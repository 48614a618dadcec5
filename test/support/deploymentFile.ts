import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./temporaryFolder";

type Contract = string | { readonly address: string; readonly block: number };

/** Writes the record of a finished deployment, and returns its path. A plain address has block 0; a gateway is made up. */
export function writeDeploymentFile(chainId: number, contracts: Readonly<Record<string, Contract>> = {}): string {
  const path = join(temporaryFolder("record-"), "record.json");
  const entries = Object.entries<Contract>({ Gateway: `0x${"aa".repeat(20)}`, ...contracts }).map(([name, each]) => [
    name,
    typeof each === "string" ? { address: each, block: 0 } : each,
  ]);
  writeFileSync(path, JSON.stringify({ chainId, contracts: Object.fromEntries(entries) as object, handedOver: true }));
  return path;
}

interface WithRollup {
  readonly gateway: { getAddress(): Promise<string> };
  readonly rollup: { getAddress(): Promise<string> };
  readonly beginning: { readonly blockNumber: bigint | number };
}

/** Writes the record of a rollup's fixture on chain 31337. `change` makes it a wrong one. */
export async function writeRollupDeployment(
  { gateway, rollup, beginning }: WithRollup,
  change: object = {},
): Promise<string> {
  const Rollup = { address: await rollup.getAddress(), block: Number(beginning.blockNumber), ...change };
  return writeDeploymentFile(31_337, { Gateway: await gateway.getAddress(), Rollup });
}
