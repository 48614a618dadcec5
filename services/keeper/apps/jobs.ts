import type { KeeperJob } from "../job";
import { PROPOSAL_JOB } from "./governance/proposals";
import { SAVINGS_JOB } from "./people/keeper";
import { BALLOT_JOB } from "./polls/ballots";
import { WORLD_INCOME_JOB } from "./world/income";

/** The jobs of the optional applications, in the order in which they run in a round. */
export const JOBS: readonly KeeperJob[] = [WORLD_INCOME_JOB, PROPOSAL_JOB, SAVINGS_JOB, BALLOT_JOB];
