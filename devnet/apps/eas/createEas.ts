import type { Signer } from "ethers";
import { createExternal } from "../../externalContracts";

/**
 * Deploys the Ethereum Attestation Service (EAS) and its schema registry, and returns the EAS address. It stands in for
 * BAS, its fork on BSC.
 */
export async function createEas(signer: Signer): Promise<string> {
  const registry = await createExternal(signer, "SchemaRegistry");
  return createExternal(signer, "EAS", registry);
}
