import { dataLength, dataSlice, isError, type Provider } from "ethers";
import { EAS } from "../../protocol/abi/eas";
import { SWAP_ROUTER } from "../../protocol/abi/swapRouter";
import { DeploymentError } from "../deploymentError";
import { finding, type Finding } from "../finding";
import { EXTERNAL_KEYS, EXTERNAL_NAMES, type CommerceParameters, type ExternalName } from "../parameters/commerce";
import type { DeploymentFile } from "./deploymentFile";

/** Each external contract in words, with calls of its views that return the address of another contract. */
const KINDS: Readonly<Record<ExternalName, { readonly description: string; readonly views: readonly string[] }>> = {
  SwapRouter: {
    description: "PancakeSwap v2 or Uniswap v2 router",
    views: [SWAP_ROUTER.encodeFunctionData("factory"), SWAP_ROUTER.encodeFunctionData("WETH")],
  },
  EAS: { description: "attestation service (EAS or BAS)", views: [EAS.encodeFunctionData("getSchemaRegistry")] },
};

/** Finds a mistaken address, such as one of another chain. An imitation passes. */
async function isOfKind(provider: Provider, name: ExternalName, to: string): Promise<boolean> {
  for (const data of KINDS[name].views) {
    const word = await provider.call({ to, data }).catch((error: unknown) => {
      if (isError(error, "CALL_EXCEPTION") || /revert/i.test(String(error))) return "0x";
      throw error;
    });
    if (dataLength(word) !== 32 || (await provider.getCode(dataSlice(word, 12))) === "0x") return false;
  }
  return true;
}

/**
 * Checks the external contracts that the parameters name, and returns their part of a record. Throws DeploymentError.
 * @param recorded Those of an earlier run, which keep their blocks.
 */
export async function checkExternal(
  provider: Provider,
  commerce: CommerceParameters,
  recorded: DeploymentFile["external"] = {},
): Promise<NonNullable<DeploymentFile["external"]>> {
  const entries = [];
  for (const name of EXTERNAL_NAMES) {
    const address = commerce[name];
    if (address === undefined) continue;
    if (!(await isOfKind(provider, name, address))) {
      const description = `${address} is not a valid ${KINDS[name].description} on this chain. Correct the address, or leave it empty.`;
      throw new DeploymentError(description, { key: EXTERNAL_KEYS[name] });
    }
    const known = recorded[name];
    entries.push([
      name,
      known?.address === address ? known : { address, block: await provider.getBlockNumber() },
    ] as const);
  }
  return Object.fromEntries(entries);
}

/** Compares the external contracts of a record, which a site uses, with the parameters. */
export const verifyExternal = ({ external }: DeploymentFile, commerce: CommerceParameters): readonly Finding[] =>
  EXTERNAL_NAMES.flatMap((name) => {
    const named = commerce[name];
    const recorded = external?.[name]?.address;
    return (named ?? recorded) ? [finding(`${name} in the record`, named ?? "none", recorded ?? "none")] : [];
  });
