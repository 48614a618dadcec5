import type { Scenario } from "../../harness/scenario";
import { DEPLOYMENT } from "./deployment";
import { STUDIO_COMMANDS } from "./studio";
import { TRIAL_COMMANDS } from "./trial";

/** The deployment, and the commands that are not Hardhat tasks. */
export const PROGRAMS: readonly Scenario[] = [DEPLOYMENT, ...TRIAL_COMMANDS, ...STUDIO_COMMANDS];
