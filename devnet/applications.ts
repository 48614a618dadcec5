import { seedDistribution } from "./apps/distribution/seedDistribution";
import { seedClub } from "./apps/cover/seedClub";
import { seedMining } from "./apps/mining/seedMining";
import { seedItems } from "./apps/items/seedItems";
import { seedPools } from "./apps/swap/seedPools";
import { seedAttestations } from "./apps/eas/seedAttestations";

/** The examples that `npm start` makes in this order, once players can play. */
export const COMMERCE_SEEDS = {
  pools: seedPools,
  distribution: seedDistribution,
  club: seedClub,
  attestations: seedAttestations,
  mining: seedMining,
  // Last, because it waits for the whole town.
  items: seedItems,
} as const;
export type CommerceSeed = keyof typeof COMMERCE_SEEDS;
