import { join, resolve } from "node:path";
import { recordNextTo } from "../../runtime/backup/storeChoice";
import { sequencerBytesOn } from "../sequencer/service";
import type { Service } from "../site/service";
import { FILES } from "./declaration";
import type { FilesConfig } from "./filesConfig";
import type { FilesSources } from "./startFiles";

interface SiteFilesConfig extends FilesConfig {
  readonly sources: FilesSources;
}

export const FILES_SERVICE: Service<typeof FILES, SiteFilesConfig> = {
  declaration: FILES,
  resolve(settings, site) {
    const contracts: Readonly<Record<string, { readonly address: string } | undefined>> =
      site.chains[0].deploymentFile.contracts;
    return {
      ...settings,
      ...site.address,
      ...site.behindWeb,
      s3: settings.s3 && { ...settings.s3, secretFile: resolve(site.folder, settings.s3.secretFile) },
      directory: join(site.directory, "files"),
      sequencerBytes: sequencerBytesOn(site),
      sources: {
        indexer: contracts.World && site.urlOf("indexer"),
        visitorRpc: site.sharedRpcs[0],
        addressOf: async (name) => contracts[name]?.address,
      },
    };
  },
  server: (config) => config,
  storeChoice: ({ directory, s3 }) => ({ path: directory, remote: s3?.url, record: recordNextTo(directory) }),
  loadStorage: () => import("./filesData"),
  start: async (config, { log }) => (await import("./startFiles")).startFiles(config, config.sources, log),
};
