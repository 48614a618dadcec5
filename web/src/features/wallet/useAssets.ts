import type { ConnectedAccount } from "../../chain/transact";
import { useCachedQuery } from "../../chain/queries";
import { placesOf } from "./places";

/** Follows what a holder has in each place. */
export const useAssets = ({ site, address }: ConnectedAccount) =>
  placesOf(site).map((place) => ({
    ...place,
    ...useCachedQuery(`belongings ${place.name} ${address}`, () => place.read(address), { topics: [address] }),
  }));
