import { appMeasurements } from "./apps";
import { delegationGas } from "./economy/delegation";
import { registryGas } from "./economy/registry";
import { revenueGas } from "./economy/revenue";
import { stakingGas } from "./economy/staking";
import { tokenGas } from "./economy/token";
import { measureParts, record } from "./record";

/**
 * Measures the gas of the token, staking, revenue and validator contracts from transaction receipts, on Hardhat with
 * Prague rules. Each function measures one module.
 */
const MODULES = [tokenGas, stakingGas, revenueGas, delegationGas, registryGas, ...appMeasurements("economy")];

void measureParts(MODULES).then((gas) => record("economy-gas", gas));
