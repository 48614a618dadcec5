import * as z from "zod";
import { GRID_RADIUS } from "../../../../protocol/api/grid";
import { pageOf, type Page } from "../../../../protocol/api/indexerApi";
import * as api from "../../../../protocol/apps/world/worldApi";
import type { Entities } from "../../entities";
import { ALL, complaintId, creationId, parcelId } from "./entities";
import { ascending, valuesOf } from "../../api/queries/entityPages";
import { shownComplaints, shownParcels, shownCreations } from "./worldQueries";
import { PAGING, PARAMETER, chainTime, known, paged, route, type Indexer, type Paging, type Route } from "../../route";

const { whole, address, hash } = PARAMETER;
const coordinate = z
  .string()
  .regex(/^-?\d{1,3}$/, "expected a coordinate, such as -3")
  .transform(Number);

/**
 * Returns a page of creations or complaints, newest first. If `owner` is given, it returns only those whose IDs are
 * listed under `owner` in the lookup entities of kind `by`.
 */
async function newest<Kind extends "creation" | "complaint">(
  { store }: Indexer,
  kind: Kind,
  [by, owner]: readonly ["published" | "accused", string | undefined],
  { before, limit }: Paging,
): Promise<Page<Entities[Kind]>> {
  const found = await store.entitiesUnder(owner ? by : kind, owner ? `${owner}:` : "", before, limit + 1);
  const { rows: ids, next } = paged([...found.keys()], limit, (id) => id);
  const entities = await store.entities(kind, ids);
  return { rows: ids.map((id) => entities.get(id) as Entities[Kind]), next };
}

/** The GET routes for land, creations, listed files and complaints. */
export const WORLD_ROUTES: readonly Route[] = [
  route({
    path: "/parcels",
    summary: "List the claimed parcels in a square around a position",
    cost: "live",
    input: {
      x: coordinate.prefault("0"),
      y: coordinate.prefault("0"),
      radius: whole.refine((radius) => radius <= GRID_RADIUS, `expected 0 to ${GRID_RADIUS}`).prefault("2"),
    },
    output: z.array(api.parcelSchema),
    async handler(indexer, { x, y, radius }) {
      const steps = Array.from({ length: 2 * radius + 1 }, (_, at) => at - radius);
      const ids = steps.flatMap((south) => steps.map((east) => parcelId(x + east, y + south)));
      const found = await indexer.store.entities("parcel", ids);
      return shownParcels(
        indexer,
        ids.flatMap((id) => found.get(id) ?? []),
      );
    },
  }),
  route({
    path: "/land",
    summary: "List all claimed parcels, from the center outward",
    cost: "live",
    input: PAGING,
    output: pageOf(api.parcelSchema),
    async handler(indexer, paging) {
      const { rows, next } = valuesOf(await ascending(indexer, "parcel", "", paging));
      return { rows: await shownParcels(indexer, rows), next };
    },
  }),
  route({
    path: "/creations",
    summary: "List creations, newest first",
    cost: "stored",
    input: { creator: address.optional(), ...PAGING },
    output: pageOf(api.indexedCreationSchema),
    async handler(indexer, { creator, ...paging }) {
      const { rows, next } = await newest(indexer, "creation", ["published", creator], paging);
      return { rows: await shownCreations(indexer, rows), next };
    },
  }),
  route({
    path: "/creations/:id",
    summary: "Get a creation",
    cost: "stored",
    input: { id: PARAMETER.item },
    output: api.indexedCreationSchema,
    async handler(indexer, { id }) {
      const creation = await indexer.store.entity("creation", creationId(id));
      return known((await shownCreations(indexer, creation?.id === id ? [creation] : []))[0], `creation ${id}`);
    },
  }),
  route({
    path: "/files",
    summary: "List pinned files in the order in which they were listed, including blocked files",
    cost: "stored",
    input: { account: address.optional(), ...PAGING },
    output: pageOf(api.listedFileSchema),
    handler: async (indexer, { account = ALL, ...paging }) =>
      valuesOf(await ascending(indexer, "listed", `${account}:`, paging)),
  }),
  route({
    path: "/blocked",
    summary:
      "List currently blocked files, parcels and creations. Any page may be short or empty, even if more " +
      "pages follow",
    cost: "stored",
    input: PAGING,
    output: pageOf(api.blockedSchema),
    async handler(indexer, paging) {
      const { rows, next } = await ascending(indexer, "blocked", "", paging);
      const now = await chainTime(indexer);
      return { rows: rows.flatMap(([subject, until]) => (until > now ? [{ subject, until }] : [])), next };
    },
  }),
  route({
    path: "/complaints",
    summary: "List complaints with their rulings, newest first",
    cost: "stored",
    input: { subject: hash.optional(), ...PAGING },
    output: pageOf(api.complaintSchema),
    async handler(indexer, { subject, ...paging }) {
      const { rows, next } = await newest(indexer, "complaint", ["accused", subject], paging);
      return { rows: await shownComplaints(indexer, rows), next };
    },
  }),
  route({
    path: "/complaints/:id",
    summary: "Get a complaint with its ruling",
    cost: "stored",
    input: { id: whole },
    output: api.complaintSchema,
    async handler(indexer, { id }) {
      const found = await indexer.store.entity("complaint", complaintId(id));
      return known((await shownComplaints(indexer, found ? [found] : []))[0], `complaint ${id}`);
    },
  }),
  route({
    path: "/complaints/:id/responses",
    summary: "List the responses to a complaint, oldest first",
    cost: "stored",
    input: { id: whole, ...PAGING },
    output: pageOf(api.complaintResponseSchema),
    handler: async (indexer, { id, ...paging }) =>
      valuesOf(await ascending(indexer, "response", `${complaintId(id)}:`, paging)),
  }),
];
