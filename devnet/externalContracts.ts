import { readFile } from "node:fs/promises";
import { ContractFactory, ZeroAddress, type Signer } from "ethers";
import type { ContractArtifact } from "../deploy/contracts";

const EAS = "@ethereum-attestation-service/eas-contracts/artifacts/contracts";

async function create(signer: Signer, artifact: string, ...args: readonly string[]): Promise<string> {
  const { abi, bytecode } = JSON.parse(await readFile(require.resolve(artifact), "utf8")) as ContractArtifact;
  const created = await new ContractFactory(abi, bytecode, signer).deploy(...args);
  return (await created.waitForDeployment()).getAddress();
}

/** Creates Uniswap v2, of which PancakeSwap v2 is a fork, and returns its router's address. */
export async function createSwapRouter(signer: Signer): Promise<string> {
  const factory = await create(signer, "@uniswap/v2-core/build/UniswapV2Factory.json", ZeroAddress);
  const wrapped = await create(signer, "@uniswap/v2-periphery/build/WETH9.json");
  return create(signer, "@uniswap/v2-periphery/build/UniswapV2Router02.json", factory, wrapped);
}

/** Creates EAS, of which BAS is a fork, with its registry of schemas, and returns its address. */
export async function createEas(signer: Signer): Promise<string> {
  const registry = await create(signer, `${EAS}/SchemaRegistry.sol/SchemaRegistry.json`);
  return create(signer, `${EAS}/EAS.sol/EAS.json`, registry);
}
