import { remembered } from "../../../account/remembered";
import { readyNetwork } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { notesOf, watchedBy } from "./watched";

/** The warnings of savings above every page. Their code is loaded only for an account that watches some. */
export function SavingsWatch() {
  const account = readyNetwork() && remembered.value?.address;
  const { value } = useCachedQuery(`watched ${account}`, async () => {
    const safes = account ? await watchedBy(account) : [];
    if (!account || safes.length === 0) return null;
    const [{ Banner }, notes] = [await import("./Banner"), notesOf(account)];
    return safes.map((safe) => <Banner key={safe} {...{ account, safe }} known={notes[safe] ?? []} />);
  });
  return <>{value}</>;
}
