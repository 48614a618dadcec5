import { ZeroAddress, formatUnits, type Provider } from "ethers";
import { connect, type ArtifactSource } from "../contracts";
import { finding, shown, type Finding } from "../finding";
import { lockboxName } from "../deploymentFile/lockboxes";
import type { DeploymentFile, LockboxDeployment } from "../deploymentFile/deploymentFile";

/**
 * Compares every lockbox on chain with its entry in the deployment file, and reports the settings that its roles can
 * change.
 */
export async function verifyLockboxes(
  deploymentFile: DeploymentFile,
  provider: Provider,
  artifacts: ArtifactSource,
): Promise<readonly Finding[]> {
  const findings = (deploymentFile.lockboxes ?? []).map((lockbox) =>
    verifyLockbox(deploymentFile, lockbox, provider, artifacts),
  );
  return (await Promise.all(findings)).flat();
}

async function verifyLockbox(
  { contracts }: DeploymentFile,
  lockbox: LockboxDeployment,
  provider: Provider,
  artifacts: ArtifactSource,
): Promise<readonly Finding[]> {
  // `verifyCode` already reports a lockbox that has no code.
  if ((await provider.getCode(lockbox.address)) === "0x") return [];
  const name = lockboxName(lockbox);
  const [address, , , links] = lockbox.args;
  const contract = await connect("Lockbox", lockbox.address, provider, artifacts);
  const token = await connect("QSC", address, provider, artifacts);
  // Read both values at the same block, because a bridge transfer between two reads would look like a loss.
  const at = { blockTag: await provider.getBlockNumber() };
  const locked = await contract.locked(at);
  const balance = await token.balanceOf(lockbox.address, at);
  const decimals = await token.decimals();
  const amount = (units: bigint): string => `${formatUnits(units, decimals)} ${lockbox.symbol}`;
  const limits = links.map(async ({ chainId }): Promise<Finding> => {
    const { inbound } = await contract.inboundLimit(chainId, at);
    return shown(`${name} limit of chain ${chainId}`, `${amount(inbound.capacity)} per ${inbound.window} s`);
  });
  return [
    finding(`${name} TOKEN`, address, await contract.TOKEN()),
    finding(`${name} GATEWAY`, contracts.Gateway?.address, await contract.GATEWAY()),
    finding(`${name} paused`, false, await contract.paused(at)),
    finding(`${name} has what it locked`, amount(locked), amount(balance < locked ? balance : locked)),
    shown(`${name} admin`, describeAdmin(await contract.defaultAdmin(at), contracts.AccessManager?.address)),
    ...(await Promise.all(limits)),
  ];
}

function describeAdmin(admin: string, manager: string | undefined): string {
  if (admin === ZeroAddress) return "nobody";
  if (admin === manager) return `${admin}, the AccessManager`;
  return `${admin}, which can close it without a delay until it runs qsc:hand-over`;
}
