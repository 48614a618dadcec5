import { readFile } from "node:fs/promises";
import { ContractFactory, type Signer } from "ethers";
import type { ContractArtifact } from "../deploy/contracts";

/** Deploys a third-party contract from an artifact in `node_modules`, and returns its address. */
export async function createExternal(signer: Signer, artifact: string, ...args: readonly string[]): Promise<string> {
  const { abi, bytecode } = JSON.parse(await readFile(require.resolve(artifact), "utf8")) as ContractArtifact;
  const created = await new ContractFactory(abi, bytecode, signer).deploy(...args);
  return (await created.waitForDeployment()).getAddress();
}
