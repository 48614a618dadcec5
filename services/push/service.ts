import type { Service } from "../site/service";
import { databaseChoiceOf } from "../site/storeChoice";
import { WEB } from "../web/declaration";
import { PUSH } from "./declaration";
import type { PushConfig } from "./pushConfig";

export const PUSH_SERVICE: Service<typeof PUSH, PushConfig> = {
  declaration: PUSH,
  resolve: ({ hosts }, site) => ({
    ...site.address,
    ...site.behindWeb,
    hosts,
    origin: site.settings.origin,
    sequencer: site.urlOf("sequencer"),
    web: site.urlOf("web"),
    indexer: site.urlOf("indexer"),
    store: site.storeOf(PUSH),
    secretsKeyFile: site.secretsKeyFile,
    invitations: site.storeOf(WEB),
  }),
  server: (config) => config,
  storeChoice: databaseChoiceOf(PUSH),
  loadStorage: () => import("./pushData"),
  start: async (config, { log }) => (await import("./startPush")).startPush(config, log),
};
