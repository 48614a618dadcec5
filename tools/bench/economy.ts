import { delegationGas } from "./economy/delegation";
import { miningGas } from "../apps/mining/bench";
import { distributionGas } from "../apps/distribution/bench";
import { registryGas } from "./economy/registry";
import { revenueGas } from "./economy/revenue";
import { stakingGas } from "./economy/staking";
import { tokenGas } from "./economy/token";
import { measureParts, record } from "./record";

/** Measures gas of the economy from receipts, on Hardhat's prague rules, with one function per module. */
const MODULES = [tokenGas, stakingGas, revenueGas, delegationGas, registryGas, miningGas, distributionGas];

void measureParts(MODULES).then((gas) => record("economy-gas", gas));
