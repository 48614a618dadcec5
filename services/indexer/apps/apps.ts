import type { IndexerApp } from "../app";
import { COVER_APP } from "./cover/app";
import { DISTRIBUTION_APP } from "./distribution/app";
import { EAS_APP } from "./eas/app";
import { GOVERNANCE_APP } from "./governance/app";
import { ITEMS_APP } from "./items/app";
import { MINING_APP } from "./mining/app";
import { PEOPLE_APP } from "./people/app";
import { POLLS_APP } from "./polls/app";
import { SWAP_APP } from "./swap/app";
import { WORLD_APP } from "./world/app";

/** The optional applications that the indexer knows. */
export const APPS: readonly IndexerApp[] = [
  COVER_APP,
  DISTRIBUTION_APP,
  EAS_APP,
  GOVERNANCE_APP,
  ITEMS_APP,
  MINING_APP,
  PEOPLE_APP,
  POLLS_APP,
  SWAP_APP,
  WORLD_APP,
];
