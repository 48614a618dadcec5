import type { ConnectedAccount } from "../../chain/transact";
import { useCachedQuery } from "../../chain/queries";
import { placesOf } from "./places";

/** Queries the connected account's assets on each chain and on layer 2, and keeps the results up to date. */
export const useAssets = ({ site, address }: ConnectedAccount) =>
  placesOf(site).map((place) => ({
    ...place,
    ...useCachedQuery(`belongings ${place.name} ${address}`, () => place.read(address), { topics: [address] }),
  }));
