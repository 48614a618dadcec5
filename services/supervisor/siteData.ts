import { mkdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { relayerData } from "../../relayer/app/relayerData";
import type { BackupPlan } from "../../runtime/backup/createBackup";
import {
  absentDatabase,
  database,
  plainFiles,
  rebuildable,
  restoreMarker,
  type DataItem,
} from "../../runtime/backup/dataItems";
import { parseSettings, readSettings } from "../../runtime/config/settings";
import { movedMarker } from "../../runtime/files/movedData";
import { filesData } from "../files/filesData";
import { indexerData } from "../indexer/indexerData";
import { SITE_FILES, siteSchema, type SiteConfig } from "./siteConfig";
import { sharedStores, siteMoves } from "./siteMoves";

/** Lists everything that a site stores. The paths come from the configuration that its services start with. */
export function siteData(site: SiteConfig): readonly DataItem[] {
  const { directory, sequencer, sponsor, keeper, nostr } = site;
  return [
    ...[site.tokenSecretFile, nostr.keyFile, join(directory, SITE_FILES.facts)].map(plainFiles),
    ...database({ sqlite: join(directory, SITE_FILES.launch) }),
    ...(sequencer === undefined ? [] : relayerData(sequencer)),
    ...relayerData(sponsor.relayer),
    restoreMarker(sponsor.restoreMarker),
    ...(keeper === undefined ? [] : database({ sqlite: keeper.sqlite })),
    ...indexerData(site.indexer),
    ...database(nostr.store),
    ...database(site.identity.store),
    ...database(site.push.store),
    plainFiles(site.bots.keyFile),
    ...database(site.bots.store),
    ...(site.web.store === undefined ? [] : database(site.web.store)),
    ...filesData(site.files),
    ...siteMoves(site).map(({ path }) => plainFiles(movedMarker(path))),
    // The reverse proxy obtains new certificates.
    rebuildable(join(directory, SITE_FILES.proxy)),
  ];
}

const settingsOf = (path: string) => parseSettings(siteSchema, readSettings(path, "services/config.example.yaml"));

/** Plans the backup of a site. */
export function siteBackupPlan(site: SiteConfig): BackupPlan {
  const notes = [site.sequencer, site.sponsor.relayer, ...sharedStores(site)].flatMap((each) =>
    each === undefined ? [] : absentDatabase(each.store),
  );
  return { program: "site", config: site.path, items: siteData(site), directory: site.directory, notes };
}

/** Creates the folder that the reverse proxy's systemd unit and container mount, as `site init` does. */
export function finishSiteRestore(path: string): void {
  mkdirSync(resolve(dirname(path), settingsOf(path).directory, SITE_FILES.proxy), { recursive: true, mode: 0o700 });
}
