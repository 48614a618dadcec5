import type { Scenario } from "../harness/scenario";
import { STAKING } from "./staking";

/** Every scenario of the sweep. Scenarios that share a fixture are next to each other, so that it is built once. */
export const SCENARIOS: readonly Scenario[] = [...STAKING];
