import { readFile } from "node:fs/promises";
import { SAFE_CONTRACTS } from "../protocol/safe";

const ARTIFACTS = "@safe-global/safe-smart-account/build/artifacts/contracts";
const FOLDERS = {
  SafeL2: "",
  SafeProxyFactory: "proxies/",
  MultiSendCallOnly: "libraries/",
  CompatibilityFallbackHandler: "handler/",
} as const satisfies Record<keyof typeof SAFE_CONTRACTS, string>;

/**
 * Sets the code of Safe's contracts at the addresses that they have on BSC. This needs no transaction and mines no
 * block.
 */
export async function placeSafeContracts(rpc: (method: string, params: unknown[]) => Promise<unknown>): Promise<void> {
  for (const name of Object.keys(FOLDERS) as (keyof typeof FOLDERS)[]) {
    const text = await readFile(require.resolve(`${ARTIFACTS}/${FOLDERS[name]}${name}.sol/${name}.json`), "utf8");
    const { deployedBytecode } = JSON.parse(text) as { readonly deployedBytecode: string };
    await rpc("hardhat_setCode", [SAFE_CONTRACTS[name], deployedBytecode]);
  }
}
