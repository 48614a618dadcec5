import { seedDistribution } from "./seedDistribution";
import { seedClub } from "./seedClub";
import { seedPools } from "./seedPools";
import { seedRecords } from "./seedRecords";

/** The examples that `npm start` makes once players can play. */
export const COMMERCE_SEEDS = {
  distribution: seedDistribution,
  club: seedClub,
  pools: seedPools,
  records: seedRecords,
} as const;
export type CommerceSeed = keyof typeof COMMERCE_SEEDS;
