import { existsSync, mkdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { relayerData } from "../../relayer/app/relayerData";
import { STORE_SCHEMA } from "../../relayer/store/storeSchema";
import type { BackupPlan } from "../../runtime/backup/createBackup";
import { database, plainFiles, rebuildable, type DataItem } from "../../runtime/backup/dataItems";
import { movedMarker } from "../../runtime/files/movedData";
import { withSchemas } from "../../runtime/sql/checkDatabase";
import { BOTS_SCHEMA } from "../bots/botTables";
import { filesData } from "../files/filesData";
import { IDENTITY_SCHEMA } from "../identity/records";
import { indexerData } from "../indexer/indexerData";
import { JOBS } from "../keeper/apps/jobs";
import { NOSTR_SCHEMA } from "../nostr/storage/eventTables";
import { PUSH_SCHEMA } from "../push/pushStore";
import { sponsorData } from "../sponsor/sponsorData";
import { RUNS_SCHEMA } from "../web/daily/runStore";
import { INVITATIONS_SCHEMA } from "../web/invitations/invitationStore";
import { SITE_FILES, withSiteFile, type SiteConfig } from "./siteConfig";
import { siteMoves } from "./siteMoves";
import { siteStoreChoices } from "./storeChoices";

/** Lists everything that this machine of a site stores. The paths come from its services' configuration. */
export function siteData(site: SiteConfig): readonly DataItem[] {
  const { directory, nostr } = site;
  return [
    ...[site.tokenSecretFile, nostr.keyFile, join(directory, SITE_FILES.facts)].map(plainFiles),
    ...machineData(site),
    ...siteMoves(site).map(({ path }) => plainFiles(movedMarker(path))),
    // The reverse proxy obtains new certificates.
    rebuildable(join(directory, SITE_FILES.proxy)),
  ];
}

/** Lists the stores that this machine opens. Another machine's may already have a newer version. */
export const machineData = (site: SiteConfig): readonly DataItem[] => [
  ...sequencerRoleData(site),
  ...(site.layout.roles.includes("web") ? webRoleData(site) : []),
];

const sequencerRoleData = ({ directory, sequencer }: SiteConfig): readonly DataItem[] => [
  ...database({ sqlite: join(directory, SITE_FILES.launch) }, withSchemas(STORE_SCHEMA)),
  ...(sequencer === undefined ? [] : relayerData(sequencer)),
];

function webRoleData({
  sponsor,
  keeper,
  indexer,
  nostr,
  identity,
  push,
  bots,
  web,
  files,
}: SiteConfig): readonly DataItem[] {
  const ofJobs = JOBS.flatMap(({ schema }) => schema ?? []);
  return [
    // A shared database is copied at its first entry, which must follow the indexer's replica.
    ...indexerData(indexer),
    ...sponsorData(sponsor),
    ...(keeper === undefined ? [] : database({ sqlite: keeper.sqlite }, withSchemas(STORE_SCHEMA, ...ofJobs))),
    ...database(nostr.store, withSchemas(NOSTR_SCHEMA)),
    ...database(identity.store, withSchemas(IDENTITY_SCHEMA)),
    ...database(push.store, withSchemas(PUSH_SCHEMA)),
    plainFiles(bots.keyFile),
    ...database(bots.store, withSchemas(BOTS_SCHEMA)),
    ...(web.store === undefined ? [] : database(web.store, withSchemas(INVITATIONS_SCHEMA, RUNS_SCHEMA))),
    ...filesData(files),
  ];
}

const settingsOf = (path: string) => withSiteFile(path, (file) => file);

/** Plans the backup of a site. On one of several machines, it covers the roles of that machine. */
export function siteBackupPlan(site: SiteConfig): BackupPlan {
  const { machines, roles } = site.layout;
  const absentRoles = (["web", "sequencer"] as const).filter(
    (role) => !roles.includes(role) && machines.some((machine) => machine.roles.includes(role)),
  );
  const hasRun = existsSync(join(site.directory, SITE_FILES.facts));
  const roleOf = (setting: string) => (setting.startsWith("sequencer.") ? "sequencer" : "web");
  return {
    program: "site",
    config: site.path,
    items: siteData(site),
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
