import { join } from "node:path";
import { relayerMoves } from "../../relayer/app/relayerMoves";
import { databaseMove, type MovedDatabase } from "../../runtime/move/databaseMove";
import { moveFailed, type Move } from "../../runtime/move/moveToPostgres";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { IDENTITY_SCHEMA } from "../identity/records";
import { indexerSchema } from "../indexer/indexerStore";
import { NOSTR_SCHEMA } from "../nostr/storage/eventStore";
import { SPONSOR_SCHEMA } from "../sponsor/sponsorTables";
import { SQLITE_FILES, type SiteConfig } from "./siteConfig";

/** Lists the local data that PostgreSQL replaces in a site's configuration. */
export function siteMoves({ directory, indexer, nostr, identity, sponsor, sequencer }: SiteConfig): readonly Move[] {
  const move = (store: StoreLocation, file: string, schemas: MovedDatabase["schemas"]): readonly Move[] =>
    "postgres" in store ? [databaseMove({ path: join(directory, file), ...store, schemas })] : [];
  return [
    ...move(indexer.store, SQLITE_FILES.indexer, (kind) => [indexerSchema(kind)]),
    ...move(nostr.store, SQLITE_FILES.nostr, () => [NOSTR_SCHEMA]),
    ...move(identity.store, SQLITE_FILES.identity, () => [IDENTITY_SCHEMA]),
    ...relayerMoves(sponsor.relayer, join(directory, SQLITE_FILES.sponsor), [SPONSOR_SCHEMA]),
    ...(sequencer === undefined ? [] : relayerMoves(sequencer, join(directory, SQLITE_FILES.sequencer))),
  ];
}

/**
 * Plans the move of a site.
 * @throws MOVE_FAILED if the sequencer and the sponsor have the same database. Their stores have the same tables.
 */
export function planSiteMove(site: SiteConfig): readonly Move[] {
  const [sequencer, sponsor] = [site.sequencer, site.sponsor.relayer].map((each) => {
    const url = each !== undefined && "postgres" in each.store ? new URL(each.store.postgres) : undefined;
    return url && `${url.host}${url.pathname}`;
  });
  if (sequencer !== undefined && sequencer === sponsor)
    throw moveFailed("sequencer.postgres: the sequencer needs a database of its own. Create one, and try again.");
  return siteMoves(site);
}
