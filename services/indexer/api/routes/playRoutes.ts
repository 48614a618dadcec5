import * as z from "zod";
import * as api from "../../../../protocol/api/indexerApi";
import { sortable, type Entities } from "../../entities";
import { describeVersions, firstIdOf, versionsOf } from "../../gameVersions";
import { NO_STATS } from "../../layer2/gameStats";
import { publicRating } from "../../layer2/standings";
import { descending, valuesOf } from "../queries/entityPages";
import { MAX_ORDERS, ordersBy, ordersFor } from "../queries/orders";
import { MAX_QUESTS, questsOf } from "../queries/quests";
import { standingsOf } from "../queries/standings";
import { PAGING, PARAMETER, chainTime, known, route, type Route } from "../../route";

const { whole, address } = PARAMETER;
/**
 * Maximum number of ratings, one per game, in a player's response. Nobody else can add to this list, because a rating
 * requires the player to take a seat at a table.
 */
const MAX_GAMES = 100;
/** Maximum number of games that count towards a tournament, and of players that are returned. */
const TOURNAMENT = { games: 5_000, players: 25 } as const;
const GAME_IDS = new RegExp(`^\\d{1,10}(,\\d{1,10}){0,${api.MAX_VERSION_QUERIES - 1}}$`);
const table = z
  .string()
  .regex(/^\d{1,10}-\w{1,13}$/, "expected the table ID from the end of its link, such as 26-3k9f1");

/** Returns the schema of a parameter that has up to `max` values, separated by commas. */
const listOf = (value: z.ZodString, max: number) =>
  z
    .string()
    .transform((text) => text.split(","))
    .pipe(z.array(value).max(max));

/** The GET routes for players, their games and their items. */
export const PLAY_ROUTES: readonly Route[] = [
  route({
    path: "/results/:table",
    summary: "Get the result of a layer 2 table by the ID in its link",
    cost: "stored",
    input: { table },
    output: api.resultSchema,
    handler: async ({ store }, { table }) => known(await store.entity("result", table), `result of table ${table}`),
  }),
  route({
    path: "/players/:address",
    summary: "Get a player's rating in each game",
    cost: "stored",
    input: { address },
    output: api.playerSchema,
    async handler({ store }, { address }) {
      const ratings = [...(await store.entitiesUnder("rating", `${address}:`, undefined, MAX_GAMES)).values()];
      const versions = await versionsOf(
        store,
        ratings.map(({ gameId }) => gameId),
      );
      return { ratings: ratings.map((rating, at) => ({ ...publicRating(rating), versions: versions[at] })) };
    },
  }),
  route({
    path: "/players/:address/results",
    summary: "List a player's layer 2 games, newest first",
    cost: "stored",
    input: { address, ...PAGING },
    output: api.pageOf(api.resultSchema),
    async handler(indexer, { address, ...paging }) {
      const { rows: tables, next } = valuesOf(await descending(indexer, "played", `${address}:`, paging));
      const results = await indexer.store.entities("result", tables);
      return { rows: tables.flatMap((table) => results.get(table) ?? []), next };
    },
  }),
  route({
    path: "/versions",
    summary: "List the IDs of all versions of each given game, oldest first",
    cost: "stored",
    input: {
      games: z.string().regex(GAME_IDS, `expected up to ${api.MAX_VERSION_QUERIES} game IDs, separated by commas`),
    },
    output: z.array(api.versionsSchema),
    handler: ({ store }, { games }) => describeVersions(store, games.split(",").map(Number)),
  }),
  route({
    path: "/games/:gameId/stats",
    summary: "Get the numbers of players, tables and sales of a game, over all its versions",
    cost: "stored",
    input: { gameId: whole },
    output: api.gameStatsSchema,
    handler: async ({ store }, { gameId }) =>
      (await store.entity("gameStats", await firstIdOf(store, gameId))) ?? NO_STATS,
  }),
  route({
    path: "/games/:gameId/collections",
    summary: "List the unpaid withdrawals of a game's fees and royalties from layer 2, newest first",
    cost: "stored",
    input: { gameId: whole, ...PAGING },
    output: api.pageOf(api.collectionSchema),
    handler: async (indexer, { gameId, ...paging }) =>
      valuesOf(await descending(indexer, "collection", `${gameId}:`, paging)),
  }),
  route({
    path: "/games/:gameId/ranking",
    summary: "List a game's players, highest rating first, with provisional ratings after all established ones",
    cost: "stored",
    input: { gameId: whole, ...PAGING },
    output: api.pageOf(api.ratingSchema),
    handler: async (indexer, { gameId, ...paging }) =>
      valuesOf(await descending(indexer, "rank", `${await firstIdOf(indexer.store, gameId)}:`, paging)),
  }),
  route({
    path: "/games/:gameId/standings",
    summary: "Get what the next ratings of some players depend on, and which of some tables are already included",
    cost: "stored",
    input: {
      gameId: whole,
      players: listOf(address, api.MAX_STANDINGS.players),
      tables: listOf(table, api.MAX_STANDINGS.tables),
    },
    output: api.standingsSchema,
    handler: async (indexer, { gameId, players, tables }) =>
      standingsOf(indexer.store, { gameId, time: await chainTime(indexer) }, players, tables),
  }),
  route({
    path: "/games/:gameId/points",
    summary:
      `Get tournament points, highest first, from a game's first ${TOURNAMENT.games} free tables posted ` +
      "between two Unix timestamps",
    cost: "remote",
    input: { gameId: whole, from: whole, until: whole },
    output: z.array(api.scoreSchema),
    async handler({ store }, { gameId, from, until }) {
      const text = `select body from indexer_entities where kind = 'points' and id >= ? and id < ? order by id limit ${TOURNAMENT.games}`;
      const firstId = await firstIdOf(store, gameId);
      const range = [from, until].map((time) => `${firstId}:${sortable(time, 9)}`);
      const scores = new Map<string, api.Score>();
      for (const [owner, gained] of (await store.bodies<Entities["points"]>(text, range)).flatMap((game) =>
        Object.entries(game),
      )) {
        const { points = 0, games = 0 } = scores.get(owner) ?? {};
        scores.set(owner, { owner, points: points + gained, games: games + 1 });
      }
      return [...scores.values()].sort((a, b) => b.points - a.points || a.games - b.games).slice(0, TOURNAMENT.players);
    },
  }),
  route({
    path: "/games/:gameId/quests",
    summary: `List a game's ${MAX_QUESTS} newest quests with a player's progress`,
    cost: "stored",
    input: { gameId: whole, player: address.optional() },
    output: api.questsSchema,
    handler: ({ store }, { gameId, player }) => questsOf(store, gameId, player),
  }),
  route({
    path: "/items/:id/orders",
    summary: `List the ${MAX_ORDERS.item} cheapest signed orders for an item on layer 1`,
    cost: "remote",
    input: { id: PARAMETER.item },
    output: z.array(api.orderSchema),
    handler: (indexer, { id }, signal) => ordersFor(indexer, id, signal),
  }),
  route({
    path: "/addresses/:address/orders",
    summary: "List a maker's signed orders",
    cost: "remote",
    input: { address },
    output: z.array(api.orderSchema),
    handler: (indexer, { address }, signal) => ordersBy(indexer, address, signal),
  }),
];
