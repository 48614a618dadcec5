import { existsSync, mkdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { STORE_SCHEMA } from "../../../relayer/store/storeSchema";
import type { BackupPlan } from "../../../runtime/backup/createBackup";
import { database, plainFiles, rebuildable, type DataItem } from "../../../runtime/backup/dataItems";
import { movedMarker } from "../../../runtime/files/movedData";
import { withSchemas } from "../../../runtime/sql/checkDatabase";
import { withSiteFile } from "../config/siteSchema";
import { loadStorages } from "./loadStorages";
import { SITE_FILES, type SiteConfig } from "../siteConfig";
import { siteMoves } from "./siteMoves";
import { siteStoreChoices } from "./storeChoices";

/** Lists everything that this machine of a site stores. The paths come from its services' configuration. */
export async function siteData(site: SiteConfig): Promise<readonly DataItem[]> {
  const { directory, nostr } = site;
  const moves = await siteMoves(site);
  return [
    ...[site.tokenSecretFile, nostr.keyFile, join(directory, SITE_FILES.facts)].map(plainFiles),
    ...(await machineData(site)),
    ...moves.map(({ path }) => plainFiles(movedMarker(path))),
    // The reverse proxy obtains new certificates.
    rebuildable(join(directory, SITE_FILES.proxy)),
  ];
}

/** Lists the stores that this machine opens. Another machine's may already have a newer version. */
export async function machineData(site: SiteConfig): Promise<readonly DataItem[]> {
  const local = (await loadStorages(site)).filter(({ isLocal }) => isLocal);
  const ordered = local.toSorted((a, b) => (a.storage.backupOrder ?? 0) - (b.storage.backupOrder ?? 0));
  return [
    ...database({ sqlite: join(site.directory, SITE_FILES.launch) }, withSchemas(STORE_SCHEMA)),
    ...ordered.flatMap(({ storage, config }) => storage.data(config)),
  ];
}

const settingsOf = (path: string) => withSiteFile(path, (file) => file);

/** Plans the backup of a site. On one of several machines, it covers the roles of that machine. */
export async function siteBackupPlan(site: SiteConfig): Promise<BackupPlan> {
  const { machines, roles } = site.layout;
  const absentRoles = (["web", "sequencer"] as const).filter(
    (role) => !roles.includes(role) && machines.some((machine) => machine.roles.includes(role)),
  );
  const hasRun = existsSync(join(site.directory, SITE_FILES.facts));
  const roleOf = (setting: string) => (setting.startsWith("sequencer.") ? "sequencer" : "web");
  return {
    program: "site",
    config: site.path,
    items: await siteData(site),
    choices: siteStoreChoices(site),
    directory: site.directory,
    disk: site.indexer,
    requiredFiles: hasRun && roles.includes("web") ? [site.nostr.keyFile] : [],
    isOfOtherMachine: (setting) => absentRoles.includes(roleOf(setting)),
    notes: absentRoles.map((role) => `This machine does not have the role ${role}, so also back up one that has it.`),
  };
}

/** Creates the folder that the reverse proxy's systemd unit and container mount, as `site init` does. */
export function finishSiteRestore(path: string): void {
  mkdirSync(resolve(dirname(path), settingsOf(path).directory, SITE_FILES.proxy), { recursive: true, mode: 0o700 });
}
