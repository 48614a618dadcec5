import { timeOf } from "../../chain/chain";
import { delegationOffer, type DelegationOffer } from "./delegations";
import { cosOffer, nodeOffers, readPool, type CosOffer, type NodeOffer, type Pool } from "./pools";
import type { Site } from "../../chain/site";

/** The offers that the Earn page shows. */
export interface StakingView {
  readonly now: bigint;
  readonly nodePool: Pool;
  readonly nodes: readonly NodeOffer[];
  readonly cos: CosOffer;
  readonly delegation: DelegationOffer;
}

export async function readStaking(site: Site, account: string | undefined): Promise<StakingView> {
  const now = await timeOf(site.home);
  const [nodePool, cosPool, delegation] = await Promise.all([
    readPool(site, "node", now),
    readPool(site, "cos", now),
    delegationOffer(site, now),
  ]);
  const [nodes, cos] = await Promise.all([nodeOffers(site, nodePool, account), cosOffer(site, cosPool)]);
  return { now, nodePool, nodes, cos, delegation };
}
