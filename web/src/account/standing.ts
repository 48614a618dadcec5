import { readyNetwork, server } from "../chain/networkState";
import { useCachedQuery, type QueryResult } from "../chain/queries";
import { ask } from "../../../sdk/site/server";
import { remembered } from "./remembered";

/** An account on layer 2, as far as every page shows it. */
export interface Standing {
  /** Wei that are ready to play. */
  readonly nativeBalance: bigint;
  /** Leaves of the sessions in which it has a seat. */
  readonly tables: readonly number[];
}

interface Account {
  readonly index: number;
  readonly keys: readonly { readonly expiry: string }[];
  readonly balances: readonly { readonly asset: number; readonly amount: string }[];
}

/** Follows the account that is signed in. It does without the SDK's client, which the first page does not load. */
export function useStanding(): QueryResult<Standing | undefined> {
  const owner = readyNetwork() && remembered.value?.address.toLowerCase();
  return useCachedQuery(`standing ${owner}`, async () => (owner ? standingOf(owner) : undefined), { topics: [owner] });
}

async function standingOf(owner: string): Promise<Standing> {
  const { accounts } = await ask<{ readonly accounts: Account[] }>(server, `/rollup/owners/${owner}/accounts`);
  // Accounts that strangers have opened for the player have no key.
  const pages = accounts
    .filter(({ keys }) => keys.some(({ expiry }) => expiry !== "0"))
    .map(({ index }) => ask<{ readonly sessions: number[] }>(server, `/rollup/accounts/${index}/sessions`));
  const balances = accounts.flatMap((account) => account.balances.filter(({ asset }) => asset === 0));
  return {
    nativeBalance: balances.reduce((sum, { amount }) => sum + BigInt(amount), 0n),
    tables: (await Promise.all(pages)).flatMap(({ sessions }) => sessions),
  };
}
