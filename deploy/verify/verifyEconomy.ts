import { ZeroAddress } from "ethers";
import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";
import { COS_SUPPLY, VESTING_GROUPS } from "../parameters/token";

/**
 * A revenue period later than any real one. Querying it returns the most recently set value, even if that has not taken
 * effect yet.
 */
const LATER_EPOCH = 2n ** 64n;

/** Compares COS, its vaults, vesting, airdrop and release schedule with the parameters. */
export async function verifyToken(deployment: Deployment): Promise<readonly Finding[]> {
  const { token, accessManager, parameters, deploymentFile } = deployment;
  if (token === undefined || parameters.token === undefined) return [];
  const manager = await accessManager.getAddress();
  const findings = [
    finding("COSToken supply", COS_SUPPLY, await token.cos.totalSupply()),
    finding("EcosystemVault authority", manager, await token.ecosystemVault.authority()),
    finding("AirdropVault authority", manager, await token.airdropVault.authority()),
  ];
  for (const group of VESTING_GROUPS) {
    const { beneficiary, start, cliff, duration } = parameters.token.vesting[group];
    const wallet = token.vesting[group];
    findings.push(
      finding(`vesting of the ${group}: beneficiary`, beneficiary, await wallet.owner()),
      finding(`vesting of the ${group}: start`, start, await wallet.start()),
      finding(`vesting of the ${group}: cliff`, start + cliff, await wallet.cliff()),
      finding(`vesting of the ${group}: end`, start + duration, await wallet.end()),
    );
  }
  const { airdrop, releaseSchedule, cos } = token;
  const { budget, start } = parameters.token.release;
  findings.push(
    finding("MerkleAirdrop authority", manager, await airdrop.authority()),
    finding("MerkleAirdrop TOKEN", await cos.getAddress(), await airdrop.TOKEN()),
    finding("MerkleAirdrop VAULT", await token.airdropVault.getAddress(), await airdrop.VAULT()),
    finding("ReleaseSchedule authority", manager, await releaseSchedule.authority()),
    finding("ReleaseSchedule TOKEN", await cos.getAddress(), await releaseSchedule.TOKEN()),
    finding("ReleaseSchedule BUDGET", budget, await releaseSchedule.BUDGET()),
    finding("ReleaseSchedule START", start, await releaseSchedule.START()),
    finding(
      "ReleaseSchedule recipient",
      deploymentFile.contracts.Delegation?.address,
      await releaseSchedule.recipient(),
    ),
  );
  return findings;
}

export async function verifyCosStaking(deployment: Deployment): Promise<readonly Finding[]> {
  const { cosStaking, parameters, deploymentFile } = deployment;
  if (cosStaking === undefined || parameters.cosStaking === undefined) return [];
  const { minimum, cooldownSeconds, termSeconds, maxYearlyBps } = parameters.cosStaking;
  const count = Number(await cosStaking.termCount());
  const terms = await Promise.all(Array.from({ length: count }, (_, index) => cosStaking.termOf(index)));
  return [
    finding("COSStaking COS", deploymentFile.contracts.COSToken?.address, await cosStaking.COS()),
    finding("COSStaking ECOSYSTEM", deploymentFile.contracts.EcosystemVault?.address, await cosStaking.ECOSYSTEM()),
    finding("COSStaking MINIMUM", minimum, await cosStaking.MINIMUM()),
    finding("COSStaking COOLDOWN_SECONDS", cooldownSeconds, await cosStaking.COOLDOWN_SECONDS()),
    finding("COSStaking MAX_YEARLY_BPS", maxYearlyBps, await cosStaking.MAX_YEARLY_BPS()),
    finding(
      "COSStaking terms",
      termSeconds,
      terms.map(([length]) => length),
    ),
  ];
}

export async function verifyDelegation(deployment: Deployment): Promise<readonly Finding[]> {
  const { delegation, accessManager, parameters, deploymentFile } = deployment;
  if (delegation === undefined || parameters.delegation === undefined) return [];
  const { treasury, community, epochSeconds, maxYearlyBps } = parameters.delegation;
  return [
    finding("Delegation authority", await accessManager.getAddress(), await delegation.authority()),
    finding("Delegation COS", deploymentFile.contracts.COSToken?.address, await delegation.COS()),
    finding("Delegation VAULT", deploymentFile.contracts.EcosystemVault?.address, await delegation.VAULT()),
    finding("Delegation EPOCH_SECONDS", epochSeconds, await delegation.EPOCH_SECONDS()),
    finding("Delegation MAX_YEARLY_BPS", maxYearlyBps, await delegation.MAX_YEARLY_BPS()),
    finding("Delegation treasury", treasury, await delegation.treasury()),
    finding("Delegation community", community, await delegation.community()),
  ];
}

export async function verifyRevenue(deployment: Deployment): Promise<readonly Finding[]> {
  const { revenueSplitter: splitter, accessManager, parameters, deploymentFile } = deployment;
  if (splitter === undefined || parameters.revenue === undefined) return [];
  const { treasury, nodeShareBps, tokens } = parameters.revenue;
  const { NodeStaking, COSStaking, COSToken } = deploymentFile.contracts;
  const allowed = [ZeroAddress, COSToken?.address ?? ZeroAddress, ...tokens].map(async (token) =>
    finding(`RevenueSplitter takes ${token}`, true, await splitter.isTokenAllowed(token)),
  );
  return [
    finding("RevenueSplitter authority", await accessManager.getAddress(), await splitter.authority()),
    finding("RevenueSplitter NODE_POOL", NodeStaking?.address, await splitter.NODE_POOL()),
    finding("RevenueSplitter COS_POOL", COSStaking?.address, await splitter.COS_POOL()),
    finding("RevenueSplitter treasury", treasury, await splitter.treasury()),
    finding("RevenueSplitter node share", nodeShareBps, await splitter.nodeShareBps(LATER_EPOCH)),
    ...(await Promise.all(allowed)),
  ];
}
