import { ZeroAddress, type Provider } from "ethers";
import { connect, type ArtifactSource } from "../contracts";
import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";

/** Compares this chain's end of the bridge for items. At home a lane has no counterpart until a decision is recorded. */
export async function verifyItemBridge(
  { deploymentFile: { contracts }, parameters, gateway }: Deployment,
  provider: Provider,
  artifacts: ArtifactSource,
): Promise<readonly Finding[]> {
  const name = contracts.ItemLockbox ? "ItemLockbox" : "BridgedItems";
  const address = contracts[name]?.address;
  if (address === undefined) return [];
  const [end, home] = [await connect(name, address, provider, artifacts), parameters.commerce.itemLockbox];
  const links = [...(home ? [home.chainId] : await gateway.laneChainIds())].map(async (chainId) =>
    finding(`${name} counterpart on chain ${chainId}`, home?.address ?? ZeroAddress, await end.counterpartOn(chainId)),
  );
  return [
    ...(await Promise.all(links)),
    finding(`${name} authority`, contracts.AccessManager?.address, await end.authority()),
  ];
}
