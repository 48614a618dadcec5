import { toBeHex } from "ethers";
import type { IndexedComplaint, IndexedParcel, IndexedCreation } from "../../../../protocol/apps/world/worldApi";
import { cidIn, digestOf } from "../../../../protocol/files/cid";
import type { Entities } from "../../entities";
import { creationId } from "./entities";
import { chunksOf } from "../../indexerStore";
import { chainTime, type Indexer } from "../../route";

/** Maximum number of parcels whose orders are looked up in one SQL statement. */
const PARCELS_AT_ONCE = 100;

/** For each of the given subjects that moderation currently blocks, returns the time at which the block expires. */
async function blocksOf(indexer: Indexer, subjects: readonly string[]): Promise<ReadonlyMap<string, number>> {
  const ends = await indexer.store.entities("blocked", subjects);
  const now = await chainTime(indexer);
  return new Map([...ends].filter(([, until]) => until > now));
}

/**
 * Returns the subjects under which moderation can block an item, which are the item's ID and the digest of its file.
 */
const subjectsOf = (id: string, cid: string | undefined): string[] => [
  toBeHex(id, 32),
  ...(cid === undefined ? [] : [digestOf(cid)]),
];

/** Returns the IDs of the parcels whose owners have a stored sell order that has not expired or been cancelled. */
async function forSale(indexer: Indexer, parcels: readonly Entities["parcel"][]): Promise<ReadonlySet<string>> {
  const holders = new Map(parcels.map(({ id, holder }) => [id, holder]));
  const asks: Entities["order"]["order"][] = [];
  for (const ids of chunksOf([...holders.keys()], PARCELS_AT_ONCE)) {
    const ranges = ids.map(() => "(kind = 'order' and id > ? and id < ?)").join(" or ");
    const bounds = ids.flatMap((id) => [`${id}:`, `${id}:~`]);
    const found = await indexer.store.bodies<Entities["order"]>(
      `select body from indexer_entities where ${ranges}`,
      bounds,
    );
    asks.push(...found.map(({ order }) => order).filter(({ id, maker }) => holders.get(id) === maker));
  }
  const counters = await indexer.store.entities("counter", [...new Set(asks.map(({ maker }) => maker))]);
  const now = await chainTime(indexer);
  const open = asks.filter(
    ({ maker, counter, expiry }) => BigInt(expiry) > now && BigInt(counter) >= BigInt(counters.get(maker) ?? 0),
  );
  return new Set(open.map(({ id }) => id));
}

export async function shownParcels(indexer: Indexer, parcels: readonly Entities["parcel"][]): Promise<IndexedParcel[]> {
  const subjects = parcels.map(({ id, scene }) => subjectsOf(id, scene?.cid));
  const blocked = await blocksOf(indexer, subjects.flat());
  const offered = await forSale(indexer, parcels);
  return parcels.map(({ scene, ...parcel }, at) => {
    const isBlocked = subjects[at]?.some((subject) => blocked.has(subject)) === true;
    const isShown = !isBlocked && parcel.holder !== undefined;
    return { ...parcel, scene: isShown ? scene : undefined, isBlocked, isForSale: offered.has(parcel.id) };
  });
}

export async function shownCreations(
  indexer: Indexer,
  creations: readonly Entities["creation"][],
): Promise<IndexedCreation[]> {
  const subjects = creations.map(({ id, uri }) => subjectsOf(id, cidIn(uri)));
  const blocked = await blocksOf(indexer, subjects.flat());
  return creations.map((creation, at) => ({
    ...creation,
    isBlocked: subjects[at]?.some((each) => blocked.has(each)) === true,
  }));
}

export async function shownComplaints(
  indexer: Indexer,
  complaints: readonly Entities["complaint"][],
): Promise<IndexedComplaint[]> {
  const subjects = complaints.map(({ subject }) => subject);
  const ids = subjects.map((subject) => `${BigInt(subject)}`);
  const blocked = await blocksOf(indexer, subjects);
  const land = await indexer.store.entities("land", ids);
  const creations = await indexer.store.entities("creation", ids.map(creationId));
  return complaints.map((complaint) => {
    const id = `${BigInt(complaint.subject)}`;
    const about = { parcel: land.get(id), isCreation: creations.get(creationId(id))?.id === id };
    return { ...complaint, blockedUntil: blocked.get(complaint.subject) ?? 0, ...about };
  });
}
