import { seedDistribution } from "./seedDistribution";
import { seedClub } from "./seedClub";
import { seedMining } from "./seedMining";
import { seedItems } from "./seedItems";
import { seedPools } from "./seedPools";
import { seedRecords } from "./seedRecords";

/** The examples that `npm start` makes once players can play. */
export const COMMERCE_SEEDS = {
  distribution: seedDistribution,
  club: seedClub,
  items: seedItems,
  pools: seedPools,
  records: seedRecords,
  mining: seedMining,
} as const;
export type CommerceSeed = keyof typeof COMMERCE_SEEDS;
