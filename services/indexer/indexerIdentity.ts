import { id } from "ethers";
import { sql, type Kysely } from "kysely";
import { RelayerError } from "../../runtime/errors";
import type { IndexerConfig } from "./indexerConfig";

/** Returns a hash of the chains and contracts that the indexer follows, which its database stores. */
export function identityOf({ chains }: IndexerConfig): string {
  const followed = chains.map(({ chainId, contracts, external, lockboxes }) => [
    chainId,
    contracts,
    external,
    lockboxes,
  ]);
  return id(JSON.stringify(followed));
}

/**
 * Returns true if the indexer's database has this identity, and false if it has none yet.
 * @throws STORE_INCOMPATIBLE if it has another one.
 */
export async function hasIdentity(db: Kysely<unknown>, identity: string): Promise<boolean> {
  const { rows } = await sql<{ body: string }>`select body from indexer_identity`.execute(db);
  const [known] = rows;
  if (known === undefined) return false;
  if (known.body === identity) return true;
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    "The indexer's database was created for other chains or other contracts. " +
      "Configure an empty database, and the indexer will rebuild it from the chains.",
  );
}
