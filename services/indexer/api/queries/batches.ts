import type { NamedEvent } from "../../../../protocol/api/indexedEvents";
import type { IndexedBatch, IndexedLeaf } from "../../../../protocol/api/indexerApi";
import { ONLY } from "../../entities";
import type { IndexerStore } from "../../indexerStore";
import { eventsNamed } from "./events";

/** Returns the details and the current status of the batch in each `BatchPosted` event. */
export async function batchesOf(
  store: IndexerStore,
  postings: readonly NamedEvent<"BatchPosted">[],
): Promise<IndexedBatch[]> {
  const hashes = postings.map(({ args }) => args.batchHash);
  // Read the cursor first, so that the query below includes every fraud proof up to the cursor.
  const cursor = await store.entity("cursor", postings[0]?.chainId ?? "");
  const [certificates, executions, frauds, rollup] = await Promise.all([
    store.entities("certified", hashes),
    store.entities("execution", hashes),
    store.entitiesUnder("fraud"),
    store.entity("rollup", ONLY),
  ]);
  return postings.map(({ key, args, block, time, transaction }) => {
    const number = Number(args.number);
    const hash = args.batchHash;
    const certified = certificates.get(hash);
    const execution = executions.get(hash);
    const finalAt = rollup && time + rollup.challengeSeconds;
    const statusOf = (): IndexedBatch["status"] => {
      if ([...frauds].some(([provenAt, first]) => provenAt > key && first <= number)) return "dropped";
      if (execution?.invalidSegment !== undefined) return "invalid";
      if (finalAt !== undefined && finalAt <= (cursor?.time ?? 0)) return "final";
      return certified === undefined ? "posted" : "certified";
    };
    return { number, hash, status: statusOf(), posted: { block, time, transaction }, finalAt, certified, execution };
  });
}

/** Finds a batch by its hash or its number. If several batches were posted with that number, it returns the latest. */
export async function findBatch(store: IndexerStore, id: string): Promise<IndexedBatch | undefined> {
  const [posting] = (await eventsNamed(store, "BatchPosted", { limit: 1 }, `batch:${id}`)).rows;
  return posting && (await batchesOf(store, [posting]))[0];
}

/**
 * Returns the layer 2 state leaves that match an SQL condition, each with its claim on layer 1 if it has been paid out.
 */
export async function leavesWhere(
  store: IndexerStore,
  condition: string,
  values: readonly (string | number)[],
): Promise<IndexedLeaf[]> {
  const leaves = await store.bodies<IndexedLeaf>(`select body from indexer_leaves where ${condition}`, values);
  const claims = await store.entities(
    "claim",
    leaves.map(({ index }) => `${index}`),
  );
  return leaves.map((leaf) => ({ ...leaf, claimed: claims.get(`${leaf.index}`) }));
}
