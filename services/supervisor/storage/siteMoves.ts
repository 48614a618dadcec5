import type { RelayerConfig } from "../../../relayer/config/config";
import { moveFailed, type Move } from "../../../runtime/move/moveToPostgres";
import { databaseIdOf } from "../../../runtime/sql/postgresUrl";
import { loadStorages } from "./loadStorages";
import type { SiteConfig } from "../siteConfig";

/** Lists the local data that PostgreSQL replaces in a site's configuration. */
export async function siteMoves(site: SiteConfig): Promise<readonly Move[]> {
  // The sequencer's log comes last, because the sequencer refuses to start until that is marked as moved.
  const storages = (await loadStorages(site)).toReversed();
  return storages.flatMap(({ storage, config }) => storage.moves?.(config, site.directory) ?? []);
}

/**
 * Plans the move of a site.
 * @throws MOVE_FAILED if the sequencer and the sponsor have the same database. Their stores have the same tables.
 */
export async function planSiteMove(site: SiteConfig): Promise<readonly Move[]> {
  const databaseOf = (config: RelayerConfig | undefined): string | undefined =>
    config !== undefined && "postgres" in config.store ? databaseIdOf(config.store.postgres) : undefined;
  const sequencer = databaseOf(site.sequencer);
  const sponsor = databaseOf(site.sponsor.relayer);
  if (sequencer !== undefined && sequencer === sponsor) {
    throw moveFailed("sequencer.postgres: the sequencer needs a database of its own. Create one, and try again.");
  }
  return siteMoves(site);
}
