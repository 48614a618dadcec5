import { channelGas } from "./game/channels";
import { coverGas } from "./game/cover";
import { governanceGas } from "./game/governance";
import { itemBridgeGas } from "./game/itemBridge";
import { marketGas } from "./game/market";
import { nameGas, savingsGas } from "./game/people";
import { pollGas } from "./game/polls";
import { purityGas } from "./game/purity";
import { sessionGas } from "./game/session";
import { worldGas } from "./game/world";
import { measureParts, record } from "./record";

/** Measures gas of the games from receipts, on Hardhat's prague rules, with one function per subject. */
const SUBJECTS = [
  sessionGas,
  purityGas,
  marketGas,
  channelGas,
  worldGas,
  nameGas,
  savingsGas,
  governanceGas,
  itemBridgeGas,
  pollGas,
  coverGas,
];

void measureParts(SUBJECTS).then((gas) => record("game-gas", gas));
