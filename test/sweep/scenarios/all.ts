import type { Scenario } from "../harness/scenario";
import { APPLICATION_TASKS } from "./apps/all";
import { GAME_TASKS } from "./games";
import { LAYER2_ACCOUNT_TASKS } from "./layer2/accounts";
import { LAYER2_CONTRACT_TASKS } from "./layer2/contract";
import { LAYER2_GAME_TASKS } from "./layer2/games";
import { LAYER2_PAYOUT_TASKS } from "./layer2/payouts";
import { MESSAGE_TASKS, REMOTE_CHAIN_TASKS } from "./messages";
import { PAYMENT_TASKS } from "./payments";
import { PLAY_TASKS } from "./play";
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
  ...PLAY_TASKS,
  ...LAYER2_ACCOUNT_TASKS,
  ...LAYER2_GAME_TASKS,
  ...LAYER2_PAYOUT_TASKS,
  ...LAYER2_CONTRACT_TASKS,
  ...APPLICATION_TASKS,
  ...REMOTE_CHAIN_TASKS,
  ...PROGRAMS,
];
