import { channelGas } from "./game/channels";
import { coverGas } from "../apps/cover/bench";
import { governanceGas } from "../apps/governance/bench";
import { itemBridgeGas } from "../apps/items/bench";
import { marketGas } from "./game/market";
import { nameGas, savingsGas } from "../apps/people/bench";
import { pollGas } from "../apps/polls/bench";
import { purityGas } from "./game/purity";
import { sessionGas } from "./game/session";
import { worldGas } from "../apps/world/bench";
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
