import { appMeasurements } from "./apps";
import { delegationGas } from "./economy/delegation";
import { registryGas } from "./economy/registry";
import { revenueGas } from "./economy/revenue";
import { stakingGas } from "./economy/staking";
import { tokenGas } from "./economy/token";
import { measureParts, record } from "./record";

/** Measures gas of the economy from receipts, on Hardhat's prague rules, with one function per module. */
const MODULES = [tokenGas, stakingGas, revenueGas, delegationGas, registryGas, ...appMeasurements("economy")];

void measureParts(MODULES).then((gas) => record("economy-gas", gas));
