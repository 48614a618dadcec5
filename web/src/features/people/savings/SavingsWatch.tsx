import { useCachedQuery } from "../../../chain/queries";
import { notesOf, watchedBy } from "./watched";
import type { Amount } from "../../../ui/text";
import type { ConnectedAccount } from "../../../chain/transact";

/**
 * Shows the savings alert banners on every page. The banner code is loaded only if the account watches at
 * least one Safe.
 */
export function SavingsWatch({ account }: { readonly account: string }) {
  const { value } = useCachedQuery(`watched ${account}`, async () => {
    const safes = await watchedBy(account);
    if (safes.length === 0) return null;
    const { Banner } = await import("./Banner");
    const notes = notesOf(account);
    return safes.map((safe) => <Banner key={safe} account={account} safe={safe} known={notes[safe] ?? []} />);
  });
  return <>{value}</>;
}

/**
 * Reads the balances of the connected account's own savings. The savings code is loaded only if the account watches at
 * least one Safe.
 */
export async function readSaved({ site, address }: ConnectedAccount): Promise<readonly Amount[]> {
  const safes = await watchedBy(address);
  return safes.length === 0 ? [] : (await import("./savings")).savedBy(site, address, safes);
}
