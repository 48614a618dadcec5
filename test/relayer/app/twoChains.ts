import { stringify } from "yaml";
import { parseConfig } from "../../../relayer/app/loadConfig";
import type { RelayerConfig } from "../../../relayer/config/config";
import { writeDeploymentFile } from "../../support/deploymentFile";

/** Parses the configuration of two local chains with a lane. `chain` changes chain 1 or 2, `change` the rest. */
export function twoChains(chain: (number: number) => object, change: object = {}, directory = "/"): RelayerConfig {
  const chains = [1, 2].map((number) => ({
    name: `chain-${number}`,
    deployment: writeDeploymentFile(31_336 + number),
    rpcUrls: [`http://127.0.0.1:${number}`],
    ...chain(number),
  }));
  return parseConfig(stringify({ operator: "one", chains, lanes: [["chain-1", "chain-2"]], ...change }), directory);
}
