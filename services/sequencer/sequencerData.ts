import { join } from "node:path";
import { relayerDemands } from "../../relayer/app/doctor/connectionFindings";
import { relayerData } from "../../relayer/app/relayerData";
import { relayerMoves } from "../../relayer/app/relayerMoves";
import type { RelayerConfig } from "../../relayer/config/config";
import type { ServiceStorage } from "../site/serviceStorage";
import { SEQUENCER } from "./declaration";

export const STORAGE: ServiceStorage<RelayerConfig> = {
  data: (config) => relayerData(config),
  moves: (config, directory) => relayerMoves(config, join(directory, SEQUENCER.store.sqlite)),
  demands: relayerDemands,
  backupOrder: -2,
};
