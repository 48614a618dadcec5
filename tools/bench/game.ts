import { appMeasurements } from "./apps";
import { channelGas } from "./game/channels";
import { marketGas } from "./game/market";
import { purityGas } from "./game/purity";
import { sessionGas } from "./game/session";
import { measureParts, record } from "./record";

/**
 * Measures the gas of the game contracts from transaction receipts, on Hardhat with Prague rules. Each function
 * measures one area.
 */
const SUBJECTS = [sessionGas, purityGas, marketGas, channelGas, ...appMeasurements("game")];

void measureParts(SUBJECTS).then((gas) => record("game-gas", gas));
