import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { concat } from "ethers";
import { ethers } from "hardhat";
import { interfaceOf, type ContractName } from "../../deploy/contracts";
import type { ContractDeployment, DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { testArtifacts } from "./scenes/deployment";

type EarlierContract = "Gateway" | "NodeStaking";

const EARLIER_CREATION_CODE = resolve(__dirname, "../released/2.0.0/creationCode.json.br");

/** Gives a deployed contract the runtime code that 2.0.0 creates from the same constructor arguments. */
export async function useCodeOf2(name: EarlierContract, { contracts }: DeploymentFile): Promise<void> {
  const { address, args } = contracts[name] as ContractDeployment;
  const text = brotliDecompressSync(readFileSync(EARLIER_CREATION_CODE)).toString();
  const creationCode = (JSON.parse(text) as Record<EarlierContract, string>)[name];
  const encodedArgs = interfaceOf((await testArtifacts(name)).abi).encodeDeploy(args);
  await setCode(address, await ethers.provider.call({ data: concat([creationCode, encodedArgs]) }));
}

/** Gives a deployed contract code that behaves the same but belongs to no release, as an edited comment would. */
export async function useUnknownCode(name: ContractName, { contracts }: DeploymentFile): Promise<void> {
  const { address } = contracts[name] as ContractDeployment;
  await setCode(address, concat([await ethers.provider.getCode(address), "0x00"]));
}
