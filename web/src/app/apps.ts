import type { WebApp } from "../chain/webApps";
import { COVER_APP } from "../features/cover/webApp";
import { DISTRIBUTION_APP } from "../features/distribution/webApp";
import { EAS_APP } from "../features/eas/webApp";
import { GOVERNANCE_APP } from "../features/governance/webApp";
import { ITEMS_APP } from "../features/items/webApp";
import { MINING_APP } from "../features/mining/webApp";
import { PEOPLE_APP } from "../features/people/webApp";
import { POLLS_APP } from "../features/polls/webApp";
import { SWAP_APP } from "../features/swap/webApp";
import { WORLD_APP } from "../features/world/webApp";

/** The optional applications of the web app. Their links appear in menus in this order. */
export const APPS: readonly WebApp[] = [
  GOVERNANCE_APP,
  PEOPLE_APP,
  WORLD_APP,
  POLLS_APP,
  ITEMS_APP,
  DISTRIBUTION_APP,
  SWAP_APP,
  MINING_APP,
  COVER_APP,
  EAS_APP,
];
