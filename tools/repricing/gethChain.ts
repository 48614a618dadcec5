import { ContractFactory, type HDNodeWallet, type JsonRpcProvider } from "ethers";
import { artifacts } from "hardhat";
import { deploy, type Deployment } from "../../deploy/deployment";
import { memoryDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import type { DeploymentParameters } from "../../deploy/parameters";
import { preflight } from "../../deploy/preflight";
import type { LocalNode } from "../../devnet/nodes/nodes";
import { deployed } from "../../sdk/chain/mined";
import { accountOf, providerAt } from "../../test/support/localAccounts";
import { testArtifacts } from "../../test/support/scenes/deployment";

/** A geth node with the funded accounts that a local deployment uses. */
export interface GethChain {
  readonly provider: JsonRpcProvider;
  readonly deployer: HDNodeWallet;
  readonly multisig: HDNodeWallet;
}

export const say = (text: string): void => console.log(`  ${text}`);
export const formatGas = (gas: bigint): string => gas.toLocaleString("en");

export function connectGeth({ url, chainId }: LocalNode): GethChain {
  const provider = providerAt(url, chainId);
  const deployer = accountOf(0).connect(provider);
  const multisig = accountOf(1).connect(provider);
  return { provider, deployer, multisig };
}

/** Runs the deployment's checks and then the deployment. Throws if it takes more gas than the checks announced. */
export async function deployChecked(
  chain: GethChain,
  name: string,
  parameters: DeploymentParameters,
): Promise<Deployment> {
  const { provider, deployer: signer } = chain;
  const { gas } = await preflight({ deployer: signer.address, provider, parameters, artifacts: testArtifacts });
  let used = 0n;
  let largest = 0n;
  const observe = ({ gasUsed = 0n }: { readonly gasUsed?: bigint }): void => {
    used += gasUsed;
    if (gasUsed > largest) largest = gasUsed;
  };
  const deploymentStore = memoryDeploymentStore();
  const deployment = await deploy({ signer, parameters, deploymentStore, artifacts: testArtifacts, observe });
  say(`${name}: ${formatGas(used)} gas of at most ${formatGas(gas)}, ${formatGas(largest)} in the largest transaction`);
  if (used > gas) throw new Error(`Deploying the ${name} took more gas than its checks announced.`);
  return deployment;
}

export async function create<Contract>({ deployer }: GethChain, name: string, ...args: unknown[]): Promise<Contract> {
  const { abi, bytecode } = await artifacts.readArtifact(name);
  const contract = await new ContractFactory(abi, bytecode, deployer).deploy(...args);
  return (await deployed(contract)) as Contract;
}
