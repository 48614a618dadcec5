import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { useCachedQuery, type QueryResult } from "../../chain/queries";
import type { Site } from "../../chain/site";
import type { AccountPositions, PositionQuery } from "./positions";

/** Loads the code for positions, which a visitor without an account does not need. */
export async function loadPositions(site: Site, account: string, query: PositionQuery): Promise<AccountPositions> {
  return (await import("./positions")).readPositions(site, account, query);
}

/**
 * Reads the newest of an account's positions first, so that the page appears as quickly with any number of them. If
 * there are more, it then reads all of them.
 */
export function useNewestFirst<Value extends { readonly hasMore?: boolean }>(
  account: string | undefined,
  key: string,
  read: (isFull: boolean) => Promise<Value>,
  keepsLast = false,
): QueryResult<Value> {
  const large = useSignal("");
  const isFull = large.value === account;
  const options = { topics: [account], keepsLast: keepsLast || isFull };
  const query = useCachedQuery(`${key} ${account} ${isFull}`, () => read(isFull), options);
  const hasMore = query.value?.hasMore;
  useEffect(() => {
    if (hasMore) large.value = account ?? "";
  }, [hasMore, account]);
  return query;
}

export const usePositions = (site: Site, account: string): QueryResult<AccountPositions> =>
  useNewestFirst(account, "positions", (isFull) => loadPositions(site, account, { isFull }));
