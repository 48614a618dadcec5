import { join } from "node:path";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import { systemClock } from "../../runtime/systemClock";
import { sequencerBytesOn } from "../sequencer/service";
import type { Service } from "../site/service";
import { databaseChoiceOf } from "../site/storeChoice";
import { INDEXER } from "./declaration";
import { indexerChainOf, type IndexerConfig } from "./indexerConfig";

export const INDEXER_SERVICE: Service<typeof INDEXER, IndexerConfig> = {
  declaration: INDEXER,
  resolve: (settings, site) => ({
    ...settings,
    ...site.address,
    ...site.behindWeb,
    follow: settings.follow && site.layout.follows,
    sequencerBytes: sequencerBytesOn(site),
    peers: site.settings.peers,
    chains: site.chains.map((chain, at) =>
      indexerChainOf(chain, site.settings.chains[at]?.lockboxes ?? [], site.sharedRpcs[at] as VisitorRpcConfig),
    ),
    store: site.storeOf(INDEXER),
    directory: join(site.directory, "indexer"),
  }),
  server: (config) => config,
  storeChoice: databaseChoiceOf(INDEXER),
  loadStorage: () => import("./indexerData"),
  async start(config, { log, botRoster }) {
    const { startIndexer } = await import("./startIndexer");
    return startIndexer({ ...config, bots: botRoster() }, log, systemClock);
  },
};
