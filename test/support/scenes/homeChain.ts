import type { Wallet } from "ethers";
import { buildArtifacts } from "../../../deploy/contracts";
import { deployChain, handOver, type Deployment } from "../../../deploy/deployment";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { publishEpoch, registerOperator } from "../../../deploy/operators";
import { localParameters } from "../../../deploy/parameters";
import type { ChainNode } from "../../../devnet/localChains";
import { ACCOUNTS } from "../../../devnet/network";
import { mined } from "../../../sdk/chain/mined";

/** Deploys the home chain with one validator, which is a quorum on its own, and a bonded sequencer. */
export async function deployHome(home: ChainNode, file: string, attester: Wallet): Promise<Deployment> {
  const address = (index: number): Promise<string> => home.account(index).getAddress();
  const defaults = localParameters({
    chainId: BigInt(home.node.chainId),
    sequencer: await address(ACCOUNTS.sequencer),
    multisig: await address(ACCOUNTS.multisig),
    guardian: await address(ACCOUNTS.guardian),
    genesis: { operators: [await address(ACCOUNTS.operators)] },
  });
  const signer = home.account(ACCOUNTS.deployer);
  const operator = home.account(ACCOUNTS.operators);
  const parameters = { ...defaults, minSigners: 1n, apps: {} };
  const options = { signer, parameters, deploymentStore: fileDeploymentStore(file), artifacts: buildArtifacts() };
  const deployment = await deployChain(options);
  await registerOperator(deployment, { operator, attester, publicUrl: "http://127.0.0.1:9" });
  await publishEpoch(deployment.validatorRegistry!, signer);
  await handOver(options);
  const { rollup } = deployment.rollup!;
  await mined(rollup.connect(home.account(ACCOUNTS.sequencer)).payBond({ value: await rollup.BOND() }));
  return deployment;
}
