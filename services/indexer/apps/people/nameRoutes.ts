import * as z from "zod";
import { pageOf } from "../../../../protocol/api/indexerApi";
import { indexedNameSchema, shownNamesSchema } from "../../../../protocol/apps/people/namesApi";
import { findName, shownNames } from "./nameQueries";
import { PAGING, PARAMETER, known, paged, route, type Route } from "../../route";

const accounts = z
  .string()
  .regex(/^0x[0-9a-fA-F]{40}(,0x[0-9a-fA-F]{40}){0,99}$/, "expected 1 to 100 comma-separated addresses")
  .toLowerCase();

/** The GET routes for names. */
export const NAME_ROUTES: readonly Route[] = [
  route({
    path: "/names",
    summary: "Get the display names of up to 100 accounts",
    cost: "stored",
    input: { accounts },
    output: shownNamesSchema,
    handler: (indexer, given) => shownNames(indexer, [...new Set(given.accounts.split(","))]),
  }),
  route({
    path: "/names/:name",
    summary: "Get a name's owner, and any older name that looks similar",
    cost: "stored",
    input: { name: z.string() },
    output: indexedNameSchema,
    handler: async (indexer, { name }) =>
      known(await findName(indexer, name), "such name. Names look like ada or ada@dice"),
  }),
  route({
    path: "/players/:owner/names",
    summary: "List the names that an account owns",
    cost: "stored",
    input: { owner: PARAMETER.address, ...PAGING },
    output: pageOf(indexedNameSchema),
    async handler({ store }, { owner, before, limit }) {
      const found = await store.entitiesUnder("named", `${owner}:`, before, limit + 1);
      const { rows: nodes, next } = paged([...found.keys()], limit, (node) => node);
      const names = await store.entities("name", nodes);
      return { rows: nodes.flatMap((node) => names.get(node) ?? []), next };
    },
  }),
];
