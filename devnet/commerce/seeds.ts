import { seedDistribution } from "./seedDistribution";
import { seedClub } from "./seedClub";
import { seedMining } from "./seedMining";
import { seedItems } from "./seedItems";
import { seedPools } from "./seedPools";
import { seedAttestations } from "./seedAttestations";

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
