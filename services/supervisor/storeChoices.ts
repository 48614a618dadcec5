import { join } from "node:path";
import { databaseChoice, recordNextTo, type StoreChoice } from "../../runtime/backup/storeChoice";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { SQLITE_FILES, type SiteConfig } from "./siteConfig";

/** Lists the data that this machine's services, or only the named one, can keep in PostgreSQL or S3. */
export function siteStoreChoices(site: SiteConfig, service?: string): readonly StoreChoice[] {
  const { directory, sequencer, files, layout } = site;
  const choiceOf = (name: keyof typeof SQLITE_FILES, store: StoreLocation): StoreChoice =>
    databaseChoice(join(directory, SQLITE_FILES[name]), store);
  // These services create their layer 2 state after they have opened their database.
  const followerOf = (name: "sequencer" | "sponsor", store: StoreLocation): StoreChoice => ({
    ...choiceOf(name, store),
    signOfUse: join(directory, name, "state"),
  });
  const ofWeb = {
    sponsor: followerOf("sponsor", site.sponsor.relayer.store),
    indexer: choiceOf("indexer", site.indexer.store),
    nostr: choiceOf("nostr", site.nostr.store),
    identity: choiceOf("identity", site.identity.store),
    bots: choiceOf("bots", site.bots.store),
    push: choiceOf("push", site.push.store),
    web: choiceOf("invitations", site.push.invitations),
    files: { path: files.directory, remote: files.s3?.url, record: recordNextTo(files.directory) },
  };
  const byService: Readonly<Record<string, StoreChoice>> = {
    ...(sequencer && { sequencer: followerOf("sequencer", sequencer.store) }),
    ...(layout.roles.includes("web") && ofWeb),
  };
  return Object.entries(byService).flatMap(([name, choice]) => ((service ?? name) === name ? [choice] : []));
}
