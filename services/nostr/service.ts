import type { Listening } from "../../runtime/http/listen";
import { sequencerBytesOn } from "../sequencer/service";
import type { Service } from "../site/service";
import { databaseChoiceOf } from "../site/storeChoice";
import { NOSTR } from "./declaration";
import type { NostrConfig, StorageConfig } from "./nostrConfig";

export const NOSTR_SERVICE: Service<typeof NOSTR, NostrConfig & StorageConfig & Listening> = {
  declaration: NOSTR,
  resolve(settings, site) {
    const { origin } = site.settings;
    const [home] = site.chains;
    return {
      ...settings,
      ...site.address,
      ...site.behindWeb,
      names: settings.names.length > 0 || origin === undefined ? settings.names : [new URL(origin).hostname],
      chainId: Number(home.chainId),
      assets: home.deploymentFile.contracts.GameAssets?.address as string,
      keyFile: site.secretsKeyFile,
      visitorRpc: site.visitorRpc,
      sequencer: site.urlOf("sequencer"),
      rollup: site.rollup,
      store: site.storeOf(NOSTR),
      directory: site.directory,
      sequencerBytes: sequencerBytesOn(site),
    };
  },
  server: (config) => config,
  storeChoice: databaseChoiceOf(NOSTR),
  loadStorage: () => import("./nostrData"),
  start: async (config, { log }) => (await import("./startNostrRelay")).startNostrRelay(config, log),
};
