import { sql, type Kysely } from "kysely";
import { RelayerError } from "../../runtime/errors";
import { rebuildRemedy, type ChainContracts } from "./sources";

/** Identifies the network that a database belongs to, by the gateway of the first chain. */
export const identityOf = ([home]: readonly ChainContracts[]): string =>
  `${home?.chainId}:${home?.contracts.Gateway.address}`;

/** Returns the identity that the indexer's database has recorded. In a database of 3.0.0, it is a hash. */
export async function storedIdentity(db: Kysely<unknown>): Promise<string | undefined> {
  const { rows } = await sql<{ body: string }>`select body from indexer_identity`.execute(db);
  return rows[0]?.body;
}

export const isHash = (identity: string): boolean => identity.startsWith("0x");

/** Returns the error for a database whose identity is not that of the configuration. */
export function otherIdentity(stored: string): RelayerError {
  const problem = isHash(stored)
    ? "Release 3.0.0 created the indexer's database for other chains or contracts. Start the indexer once with the " +
      "configuration that it last had, and then make your changes, unless a contract was replaced."
    : "The indexer's database belongs to a network with another first chain or gateway. Restore the configuration, " +
      "unless the network was replaced.";
  return new RelayerError("STORE_INCOMPATIBLE", `${problem} ${rebuildRemedy()}`);
}
