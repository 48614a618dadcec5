import { appMeasurements } from "./apps";
import { channelGas } from "./game/channels";
import { marketGas } from "./game/market";
import { purityGas } from "./game/purity";
import { sessionGas } from "./game/session";
import { measureParts, record } from "./record";

/** Measures gas of the games from receipts, on Hardhat's prague rules, with one function per subject. */
const SUBJECTS = [sessionGas, purityGas, marketGas, channelGas, ...appMeasurements("game")];

void measureParts(SUBJECTS).then((gas) => record("game-gas", gas));
