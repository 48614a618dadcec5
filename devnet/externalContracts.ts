import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Signer } from "ethers";
import { interfaceOf, type ContractArtifact } from "../deploy/contracts";
import { joinHex } from "../deploy/transactions/create2";
import { BUILD_FOLDER, IS_PACKAGE } from "../runtime/installation";
import { sendAndConfirm } from "../sdk/chain/sendAndConfirm";

const SAFE = "@safe-global/safe-smart-account/build/artifacts/contracts";
const EAS = "@ethereum-attestation-service/eas-contracts/artifacts/contracts";

/** The artifacts of the third-party contracts that local chains get. The npm package has copies in `external`. */
export const EXTERNAL_ARTIFACTS = {
  SafeL2: `${SAFE}/SafeL2.sol/SafeL2.json`,
  SafeProxyFactory: `${SAFE}/proxies/SafeProxyFactory.sol/SafeProxyFactory.json`,
  MultiSendCallOnly: `${SAFE}/libraries/MultiSendCallOnly.sol/MultiSendCallOnly.json`,
  CompatibilityFallbackHandler: `${SAFE}/handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler.json`,
  SchemaRegistry: `${EAS}/SchemaRegistry.sol/SchemaRegistry.json`,
  EAS: `${EAS}/EAS.sol/EAS.json`,
  UniswapV2Factory: "@uniswap/v2-core/build/UniswapV2Factory.json",
  UniswapV2Router02: "@uniswap/v2-periphery/build/UniswapV2Router02.json",
  WETH9: "@uniswap/v2-periphery/build/WETH9.json",
} as const;

export type ExternalName = keyof typeof EXTERNAL_ARTIFACTS;

export async function externalArtifact(name: ExternalName): Promise<ContractArtifact> {
  const file = IS_PACKAGE ? join(BUILD_FOLDER, "external", `${name}.json`) : require.resolve(EXTERNAL_ARTIFACTS[name]);
  return JSON.parse(await readFile(file, "utf8")) as ContractArtifact;
}

/** Deploys a third-party contract, and returns its address. */
export async function createExternal(signer: Signer, name: ExternalName, ...args: readonly string[]): Promise<string> {
  const { abi, bytecode } = await externalArtifact(name);
  const code = bytecode.startsWith("0x") ? bytecode : `0x${bytecode}`;
  const data = joinHex(code, interfaceOf(abi).encodeDeploy(args));
  const { contractAddress } = await sendAndConfirm(signer, { to: null, data }, { needsFinality: false });
  return contractAddress as string;
}
