import type { BaseContract, ContractRunner } from "ethers";
import { ethers } from "hardhat";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";

/**
 * Limits each call to a game's rules to the most gas that a game can register, so that an endless loop fails quickly.
 * A game's own limit would be too low for builds that are instrumented or not optimized.
 */
export function withMaxCallGas<Rules extends BaseContract>(rules: Rules): Rules {
  const runner: ContractRunner = {
    provider: ethers.provider,
    call: (request) => ethers.provider.call({ ...request, gasLimit: MAX_CALL_GAS }),
  };
  return rules.connect(runner) as Rules;
}
