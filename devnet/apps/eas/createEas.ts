import type { Signer } from "ethers";
import { createExternal } from "../../externalContracts";

const EAS = "@ethereum-attestation-service/eas-contracts/artifacts/contracts";

/**
 * Deploys the Ethereum Attestation Service (EAS) and its schema registry, and returns the EAS address. It stands in for
 * BAS, its fork on BSC.
 */
export async function createEas(signer: Signer): Promise<string> {
  const registry = await createExternal(signer, `${EAS}/SchemaRegistry.sol/SchemaRegistry.json`);
  return createExternal(signer, `${EAS}/EAS.sol/EAS.json`, registry);
}
