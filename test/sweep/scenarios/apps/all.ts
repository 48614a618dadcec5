import type { Scenario } from "../../harness/scenario";
import { COVER_TASKS } from "./cover";
import { DISTRIBUTION_TASKS } from "./distribution";
import { EAS_TASKS } from "./eas";
import { ECHO_TASKS } from "./echo";
import { GOVERNANCE_TASKS } from "./governance";
import { ITEM_TASKS } from "./items";
import { MINING_TASKS } from "./mining";
import { NAME_TASKS } from "./people";
import { SWAP_TASKS } from "./swap";
import { WORLD_TASKS } from "./world";

/** The scenarios of the optional applications. They all start from the running home chain. */
export const APPLICATION_TASKS: readonly Scenario[] = [
  ...COVER_TASKS,
  ...DISTRIBUTION_TASKS,
  ...EAS_TASKS,
  ...ECHO_TASKS,
  ...GOVERNANCE_TASKS,
  ...ITEM_TASKS,
  ...MINING_TASKS,
  ...NAME_TASKS,
  ...SWAP_TASKS,
  ...WORLD_TASKS,
];
