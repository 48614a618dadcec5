import { formatEther } from "ethers";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { NODE_KINDS } from "../../sdk/staking/nodeStakingClient";
import { showCOS } from "../currency";
import { formatTime } from "../explain";
import type { Session } from "../session";

/** A staking pool's total, in wei of the token that it takes. */
export interface PoolStatus {
  readonly staked: bigint;
  /** The Unix time until which rewards are funded, or 0 if the pool has never been funded. */
  readonly rewardsUntil: bigint;
}

export interface Stakes {
  /** The BNB stakes, with the number of nodes of each kind. */
  readonly nodes: (PoolStatus & { readonly counts: Readonly<Record<string, bigint>> }) | undefined;
  readonly cos: PoolStatus | undefined;
  /** The COS that is delegated to validators. */
  readonly delegation: PoolStatus | undefined;
}

/** Prints the totals of the staking pools. */
export async function showStakes(session: Session, deployment: DeployedContracts): Promise<Stakes> {
  const nodes = await readNodes(deployment);
  const cos = await readCos(deployment);
  const delegation = await readDelegation(deployment);
  if (nodes !== undefined) {
    const counts = Object.entries(nodes.counts).map(([kind, count]) => `${count} ${kind}`);
    session.say(`${formatEther(nodes.staked)} BNB in nodes (${counts.join(", ")}), ${rewardsOf(nodes)}`);
  }
  if (cos !== undefined) session.say(`${showCOS(cos.staked)} staked, ${rewardsOf(cos)}`);
  if (delegation !== undefined) session.say(`${showCOS(delegation.staked)} delegated, ${rewardsOf(delegation)}`);
  return { nodes, cos, delegation };
}

function rewardsOf({ rewardsUntil }: PoolStatus): string {
  return rewardsUntil === 0n ? "no rewards are funded" : `rewards are funded until ${formatTime(rewardsUntil)}`;
}

async function readNodes({ nodeStaking: pool }: DeployedContracts): Promise<Stakes["nodes"]> {
  if (pool === undefined) return undefined;
  const counts: Record<string, bigint> = {};
  for (const [index, kind] of NODE_KINDS.entries()) counts[kind] = await pool.nodeCount(index);
  return { staked: await pool.totalPrincipal(), rewardsUntil: await pool.emissionEnd(), counts };
}

async function readCos({ cosStaking: pool }: DeployedContracts): Promise<PoolStatus | undefined> {
  return pool && { staked: await pool.totalStaked(), rewardsUntil: await pool.emissionEnd() };
}

async function readDelegation({ delegation, validatorRegistry }: DeployedContracts): Promise<PoolStatus | undefined> {
  if (delegation === undefined || validatorRegistry === undefined) return undefined;
  let staked = 0n;
  for (const operator of await validatorRegistry.operators()) staked += (await delegation.poolOf(operator)).bond;
  return { staked, rewardsUntil: await delegation.emissionEnd() };
}
