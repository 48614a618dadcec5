import { LAYER_2, type Entry } from "../../chain/journal";

/**
 * Returns the journal's finished transactions that the indexer does not list: payments in a native token, which emit no
 * event, and transactions on layer 2 that are not posted yet or were rolled back.
 * @param indexed The hashes of the transactions that the indexer lists.
 */
export const unindexedEntries = (entries: readonly Entry[], indexed: ReadonlySet<string>): readonly Entry[] =>
  entries.filter(({ state, chainId, isPlain, isSettled, hash = "" }) => {
    if (indexed.has(hash)) return false;
    if (state === "rolledBack") return true;
    return state === "done" && (chainId === LAYER_2 ? !isSettled : isPlain === true);
  });
