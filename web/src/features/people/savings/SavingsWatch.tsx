import { useCachedQuery } from "../../../chain/queries";
import { notesOf, watchedBy } from "./watched";
import type { Amount } from "../../../chain/position";
import type { ConnectedAccount } from "../../../chain/transact";

/** The warnings of savings above every page. Their code is loaded only for an account that watches some. */
export function SavingsWatch({ account }: { readonly account: string }) {
  const { value } = useCachedQuery(`watched ${account}`, async () => {
    const safes = await watchedBy(account);
    if (safes.length === 0) return null;
    const [{ Banner }, notes] = [await import("./Banner"), notesOf(account)];
    return safes.map((safe) => <Banner key={safe} {...{ account, safe }} known={notes[safe] ?? []} />);
  });
  return <>{value}</>;
}

/** Reads an account's own savings. Their code is loaded only for an account that has some. */
export async function readSaved({ site, address }: ConnectedAccount): Promise<readonly Amount[]> {
  const safes = await watchedBy(address);
  return safes.length === 0 ? [] : (await import("./savings")).savedBy(site, address, safes);
}
