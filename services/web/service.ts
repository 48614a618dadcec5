import { resolve } from "node:path";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { FILES_SERVICE } from "../files/service";
import { KEEPER_SERVICE } from "../keeper/service";
import type { Service } from "../site/service";
import { databaseChoiceOf } from "../site/storeChoice";
import { WEB } from "./declaration";
import { ESSENTIAL_CONTRACTS } from "./essentialCalls";
import { WEB_APP_DIRECTORY, type WebConfig } from "./webConfig";

interface SiteWebConfig extends Omit<WebConfig, "network"> {
  readonly store: StoreLocation;
}

export const WEB_SERVICE: Service<typeof WEB, SiteWebConfig> = {
  declaration: WEB,
  resolve(settings, site) {
    const { appDirectory, airdrops } = settings;
    const [home, ...others] = site.sharedRpcs;
    const { contracts } = site.chains[0].deploymentFile;
    const { peers, denylist } = site.configOf(FILES_SERVICE);
    return {
      ...settings,
      origin: site.settings.origin,
      filesOrigin: site.settings.filesOrigin,
      appDirectory: appDirectory === undefined ? WEB_APP_DIRECTORY : resolve(site.folder, appDirectory),
      airdrops: airdrops && resolve(site.folder, airdrops),
      tokenSecretFile: site.behindWeb.tokenSecretFile,
      store: site.storeOf(WEB),
      rpcUrl: home.url,
      totalCallsPerSecond: home.totalCallsPerSecond,
      essentialContracts: ESSENTIAL_CONTRACTS.flatMap((name) => contracts[name]?.address.toLowerCase() ?? []),
      otherChains: Object.fromEntries(others.map((rpc, at) => [`${site.chains[at + 1]?.chainId}`, rpc])),
      fallback: { peers, denylist },
      ownsSequencer: site.ownsSequencer,
      sequencer: site.urlOf("sequencer"),
      sponsor: site.urlOf("sponsor"),
      indexer: site.urlOf("indexer"),
      files: site.urlOf("files"),
      nostr: site.urlOf("nostr"),
      identity: site.urlOf("identity"),
      push: site.urlOf("push"),
      bots: site.urlOf("bots"),
      live: site.urlOf("live"),
      ...(site.configOf(KEEPER_SERVICE) && { keeper: site.urlOf("keeper") }),
    };
  },
  server: (config) => config,
  storeChoice: databaseChoiceOf(WEB),
  loadStorage: () => import("./webData"),
  async start(config, { log, openNetwork }) {
    const { network, complete } = await openNetwork();
    const started = await (await import("./startWeb")).startWeb({ ...config, network }, log);
    return { ...started, parts: [...started.parts, complete] };
  },
};
