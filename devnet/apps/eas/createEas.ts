import type { Signer } from "ethers";
import { createExternal } from "../../externalContracts";

const EAS = "@ethereum-attestation-service/eas-contracts/artifacts/contracts";

/** Creates EAS, of which BAS is a fork, with its registry of schemas, and returns its address. */
export async function createEas(signer: Signer): Promise<string> {
  const registry = await createExternal(signer, `${EAS}/SchemaRegistry.sol/SchemaRegistry.json`);
  return createExternal(signer, `${EAS}/EAS.sol/EAS.json`, registry);
}
