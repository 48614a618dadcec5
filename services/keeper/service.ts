import { join } from "node:path";
import type { KeySource } from "../../runtime/config/keystore";
import { configError } from "../../runtime/config/settings";
import { programCommand } from "../../runtime/hints";
import type { Service } from "../site/service";
import { serviceRelayer } from "../site/serviceRelayer";
import { KEEPER } from "./declaration";
import type { KeeperConfig } from "./keeperConfig";

export const KEEPER_SERVICE: Service<typeof KEEPER, KeeperConfig | undefined> = {
  declaration: KEEPER,
  resolve(settings, site) {
    if (settings === undefined) return undefined;
    const [chain] = site.chains;
    // The relayer's rules check the key and resolve its paths.
    const { sender } = serviceRelayer(KEEPER, { sender: settings.sender }, site);
    return {
      ...site.address,
      chain,
      sender: sender as KeySource,
      indexer: site.urlOf("indexer"),
      sequencer: site.urlOf("sequencer"),
      sqlite: join(site.directory, KEEPER.store.sqlite),
      contracts: chain.deploymentFile.contracts,
      visitorRpc: site.visitorRpc,
    };
  },
  server: (config) => config,
  loadStorage: () => import("./keeperData"),
  async start(config, { log }) {
    if (config === undefined) {
      throw configError([`keeper: this machine has none. Add one with \`${programCommand("site", "add-keeper")}\`.`]);
    }
    return (await import("./startKeeper")).startKeeper(config, log);
  },
};
