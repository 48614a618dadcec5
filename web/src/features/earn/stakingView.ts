import { timeOf } from "../../chain/chain";
import { delegationOffer, delegationsOf, type DelegationOffer } from "./delegations";
import type { Found } from "../../chain/events";
import { airdropsOf, vestingsOf } from "./grants";
import { cosOffer, nodeOffers, readPool, type CosOffer, type NodeOffer, type Pool } from "./pools";
import type { Position } from "../../chain/position";
import type { Site } from "../../chain/site";
import { stakesOf } from "./stakes";

/** All the data that the Earn page shows. */
export interface StakingView {
  readonly now: bigint;
  readonly nodePool: Pool;
  readonly nodes: readonly NodeOffer[];
  readonly cos: CosOffer;
  readonly delegation: DelegationOffer;
  readonly positions: Found<Position>;
}

export async function readStaking(site: Site, account: string | undefined): Promise<StakingView> {
  const now = await timeOf(site.home);
  const [nodePool, cosPool, delegation] = await Promise.all([
    readPool(site, "node", now),
    readPool(site, "cos", now),
    delegationOffer(site, now),
  ]);
  const positionsOf = async (owner: string): Promise<Found<Position>> => {
    const [nodes, cosStakes, ...others] = await Promise.all([
      stakesOf(site, nodePool, owner),
      stakesOf(site, cosPool, owner),
      delegationsOf(site, delegation, owner, now),
      vestingsOf(site, owner, now),
      airdropsOf(site, owner, now),
    ]);
    return {
      rows: [nodes.rows, cosStakes.rows, ...others].flat(),
      isComplete: nodes.isComplete && cosStakes.isComplete,
    };
  };
  const [nodes, cos, positions] = await Promise.all([
    nodeOffers(site, nodePool, account),
    cosOffer(site, cosPool),
    account === undefined ? { rows: [], isComplete: true } : positionsOf(account),
  ]);
  return { now, nodePool, nodes, cos, delegation, positions };
}
