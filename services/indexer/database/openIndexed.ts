import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { APPS } from "../apps/apps";
import { Changes } from "../changes";
import { identityOf, isHash } from "../indexerIdentity";
import { IndexerStore, type Adoption } from "../indexerStore";
import { findHashed } from "./hashedSources";
import { recordSources } from "./recordSources";
import { addressesOf, type ChainContracts } from "../sources";

/**
 * Opens the indexer's database for the configured chains, and records the chains and contracts that are new to it.
 * @throws The errors of `IndexerStore.open` and `recordSources`.
 */
export async function openIndexed(
  location: StoreLocation,
  chains: readonly ChainContracts[],
  onIdleError: (error: Error) => void,
): Promise<IndexerStore> {
  const adopt: Adoption = (stored) => {
    const earlier = isHash(stored) ? findHashed(stored, chains) : undefined;
    return earlier && ((store) => recordIndexed(store, earlier));
  };
  const store = await IndexerStore.open(location, identityOf(chains), onIdleError, APPS, adopt);
  try {
    await store.write((inner) => recordSources(inner, chains));
    return store;
  } catch (error) {
    await store.close();
    throw error;
  }
}

/** Records contracts whose logs the database already has up to its cursors. */
function recordIndexed(store: IndexerStore, chains: readonly ChainContracts[]): Promise<void> {
  const changes = new Changes();
  for (const [position, chain] of chains.entries()) {
    changes.set("sources", chain.chainId, { position, addresses: addressesOf(chain), behind: {} });
  }
  return changes.write(store);
}
