import type { Scenario } from "../harness/scenario";
import { APPLICATION_TASKS } from "./apps/all";
import { GAME_TASKS } from "./games";
import { MESSAGE_TASKS, REMOTE_CHAIN_TASKS } from "./messages";
import { PAYMENT_TASKS } from "./payments";
import { PROGRAMS } from "./programs/all";
import { ROLE_TASKS } from "./roles";
import { STAKING_TASKS } from "./staking";
import { TOKEN_TASKS } from "./tokens";
import { VALIDATOR_TASKS } from "./validators";

/** Every scenario of the sweep. Scenarios that share a fixture are next to each other, so that it is built once. */
export const SCENARIOS: readonly Scenario[] = [
  ...STAKING_TASKS,
  ...VALIDATOR_TASKS,
  ...ROLE_TASKS,
  ...MESSAGE_TASKS,
  ...TOKEN_TASKS,
  ...PAYMENT_TASKS,
  ...GAME_TASKS,
  ...APPLICATION_TASKS,
  ...REMOTE_CHAIN_TASKS,
  ...PROGRAMS,
];
