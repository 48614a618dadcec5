import { join } from "node:path";
import type { Service } from "../site/service";
import { databaseChoiceOf } from "../site/storeChoice";
import type { BotsConfig } from "./botsConfig";
import { BOTS } from "./declaration";

export const BOTS_SERVICE: Service<typeof BOTS, BotsConfig> = {
  declaration: BOTS,
  resolve: (settings, site) => ({
    ...settings,
    ...site.address,
    ...site.behindWeb,
    sequencer: site.urlOf("sequencer"),
    sponsor: site.urlOf("sponsor"),
    web: site.urlOf("web"),
    ownsSequencer: site.ownsSequencer,
    keyFile: join(site.directory, "bots/bots.key"),
    secretsKeyFile: site.secretsKeyFile,
    store: site.storeOf(BOTS),
    venue: { chainId: site.chains[0].chainId, rollup: site.rollup },
  }),
  server: (config) => config,
  storeChoice: databaseChoiceOf(BOTS),
  loadStorage: () => import("./botsData"),
  start: async (config, { log }) => (await import("./startBots")).startBots(config, log),
};
