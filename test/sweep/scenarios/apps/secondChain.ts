import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { id } from "ethers";
import type { AppParameters } from "../../../../deploy/applications";
import { deployChain, type Deployment } from "../../../../deploy/deployment";
import { fileDeploymentStore } from "../../../../deploy/deploymentFile/deploymentFile";
import { DEFAULT_SALT } from "../../../../deploy/parameters";
import { LocalProvider } from "../../../../devnet/nodes/localProvider";
import { encodeDelivery } from "../../../../protocol/crosschain/delivery";
import { RemoteChain } from "../../../support/contracts/crosschain";
import { startInProcessNode, type InProcessNode } from "../../../support/endpoints/inProcessNode";
import { REMOTE_LANE, attesters, businessParameters, parts, testArtifacts } from "../../../support/scenes/deployment";
import { scheduled, type HomeStage } from "../home";

export const SECOND_CHAIN = 31_338n;

/** A local chain with a deployment, and with lanes to and from the home chain. */
export interface SecondChain {
  readonly node: InProcessNode;
  readonly provider: LocalProvider;
  readonly deployment: Deployment;
  /** The path of its deployment file. */
  readonly file: string;
  /** Tells the home chain the result of the lane's first message. */
  acknowledge(result: "succeeded" | "failed"): Promise<void>;
}

/** Starts a second chain with the given applications, which ends with the scenario. */
export async function startSecondChain(stage: HomeStage, apps: AppParameters): Promise<SecondChain> {
  const node = await startInProcessNode({ chainId: Number(SECOND_CHAIN) });
  const provider = new LocalProvider(node);
  stage.onClose(async () => {
    provider.destroy();
    await node.stop();
  });
  await node.rpc("evm_mine", [await time.latest()]);
  const file = join(stage.folder, "second.json");
  const deployment = await deployChain({
    signer: await provider.getSigner(0),
    parameters: await businessParameters({ chainId: SECOND_CHAIN, salt: id(DEFAULT_SALT), apps }),
    deploymentStore: fileDeploymentStore(file),
    artifacts: testArtifacts,
  });
  await deployment.gateway.addLane(31_337n, stage.deployment.gateway, REMOTE_LANE.limits);
  const gateway = await deployment.gateway.getAddress();
  await stage.run("qcp:add-lane", await scheduled(stage, "qcp:add-lane", { chain: `${SECOND_CHAIN}`, gateway }));

  const acknowledge = async (result: "succeeded" | "failed"): Promise<void> => {
    const home = stage.deployment.gateway.connect((await parts()).user);
    const remote = new RemoteChain({ chainId: 31_337n, gateway: await home.getAddress() }, SECOND_CHAIN, gateway);
    remote.deliverBatch(1n, result === "failed" ? 1n : 0n);
    await home.deliver(encodeDelivery(remote.delivery(attesters(), { resultsFrom: 0 })));
  };
  return { node, provider, deployment, file, acknowledge };
}
