import { seedDistribution } from "./seedDistribution";
import { seedPools } from "./seedPools";

/** The examples that `npm start` makes once players can play. */
export const COMMERCE_SEEDS = {
  distribution: seedDistribution,
  pools: seedPools,
} as const;
export type CommerceSeed = keyof typeof COMMERCE_SEEDS;
