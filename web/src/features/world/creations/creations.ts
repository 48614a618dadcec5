import type { Page } from "../../../../../protocol/api/indexerApi";
import type { IndexedCreation } from "../../../../../protocol/apps/world/worldApi";
import { cidIn } from "../../../../../protocol/files/cid";
import { readAssetId } from "../../../../../protocol/game/assetId";
import { MAX_BYTES, parseFile, userCreationSchema, type UserCreation } from "../../../../../protocol/files/scene";
import { fetchBlock } from "../../../../../sdk/files/fetchFile";
import { ask } from "../../../../../sdk/site/server";
import { connectedAccount } from "../../../account/connectedAccount";
import { askLists } from "../../../chain/events";
import type { Site } from "../../../chain/site";
import type { ConnectedAccount } from "../../../chain/transact";
import { readItems } from "../../../account/items";
import { useCachedQuery } from "../../../chain/queries";
import { itemIdsOf } from "../../wallet/assets";
import { assetsOf, worldOf } from "../contracts";

/** A creation as reported by the indexer, together with its parsed metadata. */
export interface ListedCreation extends IndexedCreation {
  readonly creation: UserCreation;
}

/**
 * Downloads and attaches each creation's metadata. Creations that are blocked or have no valid metadata are omitted.
 */
export async function withMetadata(
  { server }: Site,
  rows: readonly IndexedCreation[],
): Promise<readonly ListedCreation[]> {
  const read = async (row: IndexedCreation): Promise<readonly ListedCreation[]> => {
    const cid = row.isBlocked ? undefined : cidIn(row.uri);
    const bytes = cid && (await fetchBlock({ origins: [server.origin] }, cid, MAX_BYTES.json).catch(() => undefined));
    const creation = bytes && parseFile(userCreationSchema, bytes);
    // Omit a creation whose model is missing or locked to a different item, because a buyer could not open it.
    const isWhole =
      creation && (creation.kind === "ticket" || (creation.model && (creation.model.lock?.item ?? row.id) === row.id));
    return creation && isWhole ? [{ ...row, creation }] : [];
  };
  return (await Promise.all(rows.map(read))).flat();
}

/** Fetches a creation and its metadata by item ID. Returns undefined if the item is not a creation. */
export async function readCreation(site: Site, id: string): Promise<ListedCreation | undefined> {
  const row = await ask<IndexedCreation>(site.server, `/api/creations/${id}`).catch(() => undefined);
  return (await withMetadata(site, row ? [row] : []))[0];
}

/** Returns the IDs of the items that the connected account holds on layer 1 or layer 2. */
export async function heldItems({ site, address }: ConnectedAccount): Promise<readonly string[]> {
  const named = (await itemIdsOf(site, address)).rows;
  const [amounts, inPlay] = await Promise.all([
    assetsOf(site).read("balanceOfBatch", [named.map(() => address), named.map(BigInt)]),
    readItems(address.toLowerCase()).catch(() => []),
  ]);
  return [...new Set([...named.filter((_, at) => amounts[at] !== 0n), ...inPlay.map(({ id }) => `${id}`)])];
}

/** Queries the creations that the connected account has published or holds. */
export function useOwnCreations(): readonly (ListedCreation & { readonly isHeld: boolean })[] {
  const user = connectedAccount.value;
  const owner = user?.address.toLowerCase();
  const read = async () => {
    if (user === undefined) return [];
    const { site } = user;
    const [made, held, game] = await Promise.all([
      askLists<Page<IndexedCreation>>(site, `/api/creations?creator=${owner}`).then(({ rows }) =>
        withMetadata(site, rows),
      ),
      heldItems(user),
      site.constant(worldOf(site), "GAME"),
    ]);
    const others = held.filter(
      (id) =>
        readAssetId(BigInt(id))?.gameId === game &&
        !readAssetId(BigInt(id))?.unique &&
        made.every((each) => each.id !== id),
    );
    const bought = await Promise.all(others.map((id) => readCreation(site, id)));
    return [...made, ...bought.filter((each) => each !== undefined)].map((each) => ({
      ...each,
      isHeld: held.includes(each.id),
    }));
  };
  return useCachedQuery(`works of ${owner}`, read, { topics: [owner] }).value ?? [];
}
