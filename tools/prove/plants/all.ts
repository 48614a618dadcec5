import type { Plant, Plants } from "../plant";
import type { Method, Suite } from "../suites";
import { CROSSCHAIN_PLANTS } from "./crosschain";
import { LAYER2_PLANTS } from "./layer2";
import { ROLLUP_PLANTS } from "./rollup";
import { STAKING_PLANTS } from "./staking";
import { VALIDATOR_PLANTS } from "./validators";

export const PLANTS: Plants = {
  ...CROSSCHAIN_PLANTS,
  ...LAYER2_PLANTS,
  ...ROLLUP_PLANTS,
  ...STAKING_PLANTS,
  ...VALIDATOR_PLANTS,
};

/** Returns the bugs of all suites that use `method`. They are compiled together. */
export function plantsOf(suites: readonly Suite[], method: Method): readonly Plant[] {
  return suites.flatMap((suite) => (suite.method === method ? (PLANTS[suite.name] ?? []) : []));
}
