import { seedClub } from "./seedClub";
import { seedPools } from "./seedPools";

/** The examples that `npm start` makes once players can play. */
export const COMMERCE_SEEDS = {
  club: seedClub,
  pools: seedPools,
} as const;
export type CommerceSeed = keyof typeof COMMERCE_SEEDS;
