import { join } from "node:path";
import { relayerMoves } from "../../relayer/app/relayerMoves";
import { databaseMove, type MovedDatabase } from "../../runtime/move/databaseMove";
import { moveFailed, type Move } from "../../runtime/move/moveToPostgres";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { BOTS_SCHEMA } from "../bots/botTables";
import { IDENTITY_SCHEMA } from "../identity/records";
import { APPS } from "../indexer/apps/apps";
import { indexerSchemas } from "../indexer/indexerSchema";
import { NOSTR_SCHEMA } from "../nostr/storage/eventTables";
import { PUSH_SCHEMA } from "../push/pushStore";
import { SPONSOR_SCHEMA } from "../sponsor/sponsorTables";
import { RUNS_SCHEMA } from "../web/daily/runStore";
import { INVITATIONS_SCHEMA } from "../web/invitations/invitationStore";
import { databaseIdOf } from "../../runtime/sql/postgresUrl";
import { SQLITE_FILES, type SiteConfig } from "./siteConfig";

interface SharedStore extends Pick<MovedDatabase, "schemas"> {
  readonly store: StoreLocation;
  /** The store's SQLite file in the site's directory. */
  readonly file: string;
}

/** Lists the services' stores that the setting `postgres` puts into one database, except for the sponsor's. */
const sharedStores = ({ indexer, nostr, identity, bots, push }: SiteConfig): readonly SharedStore[] => [
  { store: indexer.store, file: SQLITE_FILES.indexer, schemas: (kind) => indexerSchemas(kind, APPS) },
  { store: nostr.store, file: SQLITE_FILES.nostr, schemas: () => [NOSTR_SCHEMA] },
  { store: identity.store, file: SQLITE_FILES.identity, schemas: () => [IDENTITY_SCHEMA] },
  { store: bots.store, file: SQLITE_FILES.bots, schemas: () => [BOTS_SCHEMA] },
  // The web server uses the same store.
  { store: push.invitations, file: SQLITE_FILES.invitations, schemas: () => [INVITATIONS_SCHEMA, RUNS_SCHEMA] },
  { store: push.store, file: SQLITE_FILES.push, schemas: () => [PUSH_SCHEMA] },
];

/** Lists the local data that PostgreSQL replaces in a site's configuration. */
export function siteMoves(site: SiteConfig): readonly Move[] {
  const { directory, sponsor, sequencer } = site;
  return [
    ...sharedStores(site).flatMap(({ store, file, schemas }) =>
      "postgres" in store ? [databaseMove({ path: join(directory, file), ...store, schemas })] : [],
    ),
    ...relayerMoves(sponsor.relayer, join(directory, SQLITE_FILES.sponsor), [SPONSOR_SCHEMA]),
    ...(sequencer === undefined ? [] : relayerMoves(sequencer, join(directory, SQLITE_FILES.sequencer))),
  ];
}

/**
 * Plans the move of a site.
 * @throws MOVE_FAILED if the sequencer and the sponsor have the same database. Their stores have the same tables.
 */
export function planSiteMove(site: SiteConfig): readonly Move[] {
  const [sequencer, sponsor] = [site.sequencer, site.sponsor.relayer].map((each) =>
    each !== undefined && "postgres" in each.store ? databaseIdOf(each.store.postgres) : undefined,
  );
  if (sequencer !== undefined && sequencer === sponsor) {
    throw moveFailed("sequencer.postgres: the sequencer needs a database of its own. Create one, and try again.");
  }
  return siteMoves(site);
}
