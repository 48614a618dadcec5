import type { AppParameters } from "../../../deploy/applications";
import { buildArtifacts, connect } from "../../../deploy/contracts";
import type { DeploymentOptions } from "../../../deploy/deploymentRun";
import type { Deployment } from "../../../deploy/deployment";
import type { DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { AdminTxReader, withAdminTx } from "../../../deploy/roles/adminTxs";
import { mined } from "../../../sdk/chain/mined";

/** Returns the item bridge's parameters for a remote chain, which specify the home chain's `ItemLockbox`. */
export function remoteItemParameters(home: DeploymentFile): AppParameters {
  return { items: { lockbox: { chainId: BigInt(home.chainId), address: home.contracts.ItemLockbox?.address ?? "" } } };
}

/**
 * Links the item bridge to a remote chain and saves the transaction in the deployment file, as `asset:link` does. It
 * runs before the handover, so no delay applies.
 */
export async function linkItems(
  { signer, deploymentStore, artifacts = buildArtifacts() }: DeploymentOptions,
  { deploymentFile: home }: Deployment,
  remote: DeploymentFile,
): Promise<void> {
  const lockbox = await connect("ItemLockbox", home.contracts.ItemLockbox?.address ?? "", signer, artifacts);
  const receipt = await mined(lockbox.link(remote.chainId, remote.contracts.BridgedItems?.address ?? ""));
  const adminTx = (await AdminTxReader.over(home, artifacts)).adminTxOf(receipt);
  if (adminTx) await deploymentStore.save(withAdminTx(home, adminTx));
}
