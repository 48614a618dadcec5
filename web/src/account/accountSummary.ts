import { readyNetwork, server } from "../chain/networkState";
import { useCachedQuery, type QueryResult } from "../chain/queries";
import { ask } from "../../../sdk/site/server";
import { playerAddress, guest } from "./remembered";

/** The summary of a player's L2 accounts that is shown on every page. */
export interface AccountSummary {
  /** The native token balance on layer 2, in wei. */
  readonly nativeBalance: bigint;
  /** Leaf indices of the game sessions in which the player has a seat. */
  readonly tables: readonly number[];
}

interface Account {
  readonly index: number;
  readonly keys: readonly { readonly expiry: string }[];
  readonly balances: readonly { readonly asset: number; readonly amount: string }[];
}

/**
 * Returns the account summary of the signed-in player or guest, and keeps it up to date. It avoids the SDK's client, which the initial
 * bundle does not include.
 */
export function useAccountSummary(): QueryResult<AccountSummary | undefined> {
  const owner = readyNetwork() && playerAddress();
  // A guest who has signed up still finishes its games.
  const leaving = guest.value === owner ? undefined : guest.value;
  const read = async (): Promise<AccountSummary | undefined> => {
    if (!owner) return undefined;
    const own = await readAccountSummary(owner);
    return leaving ? { ...own, tables: [...own.tables, ...(await readAccountSummary(leaving)).tables] } : own;
  };
  return useCachedQuery(`summary ${owner} ${leaving}`, read, { topics: [owner, leaving] });
}

async function readAccountSummary(owner: string): Promise<AccountSummary> {
  const { accounts } = await ask<{ readonly accounts: Account[] }>(server, `/rollup/owners/${owner}/accounts`);
  // Skip accounts without a session key, such as those that someone else opened for the player.
  const pages = accounts
    .filter(({ keys }) => keys.some(({ expiry }) => expiry !== "0"))
    .map(({ index }) => ask<{ readonly sessions: number[] }>(server, `/rollup/accounts/${index}/sessions`));
  const balances = accounts.flatMap((account) => account.balances.filter(({ asset }) => asset === 0));
  return {
    nativeBalance: balances.reduce((sum, { amount }) => sum + BigInt(amount), 0n),
    tables: (await Promise.all(pages)).flatMap(({ sessions }) => sessions),
  };
}
