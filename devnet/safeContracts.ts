import { SAFE_CONTRACTS } from "../protocol/safe";
import { externalArtifact } from "./externalContracts";

/**
 * Sets the code of Safe's contracts at the addresses that they have on BSC. This needs no transaction and mines no
 * block.
 */
export async function placeSafeContracts(rpc: (method: string, params: unknown[]) => Promise<unknown>): Promise<void> {
  for (const name of Object.keys(SAFE_CONTRACTS) as (keyof typeof SAFE_CONTRACTS)[]) {
    const { deployedBytecode } = await externalArtifact(name);
    await rpc("hardhat_setCode", [SAFE_CONTRACTS[name], deployedBytecode]);
  }
}
