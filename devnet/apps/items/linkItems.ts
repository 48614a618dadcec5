import { buildArtifacts, connect } from "../../../deploy/contracts";
import type { DeploymentOptions } from "../../../deploy/deploymentRun";
import type { DeploymentParameters } from "../../../deploy/parameters";
import type { DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { AdminTxReader, withAdminTx } from "../../../deploy/roles/adminTxs";

/** Returns another chain's parameters with `ITEM_LOCKBOX` of the home chain's record. */
export function withItemLockbox(parameters: DeploymentParameters, home: DeploymentFile): DeploymentParameters {
  const itemLockbox = { chainId: BigInt(home.chainId), address: home.contracts.ItemLockbox?.address ?? "" };
  return { ...parameters, commerce: { ...parameters.commerce, itemLockbox } };
}

/** Links another chain and records that, like `asset:link`, but before the hand-over, when no delay applies. */
export async function linkItems(
  { signer, deploymentStore, artifacts = buildArtifacts() }: DeploymentOptions,
  home: DeploymentFile,
  remote: DeploymentFile,
): Promise<void> {
  const lockbox = await connect("ItemLockbox", home.contracts.ItemLockbox?.address ?? "", signer, artifacts);
  const receipt = await (await lockbox.link(remote.chainId, remote.contracts.BridgedItems?.address ?? "")).wait();
  const adminTx = receipt && (await AdminTxReader.over(home, artifacts)).adminTxOf(receipt);
  if (adminTx) await deploymentStore.save(withAdminTx(home, adminTx));
}
