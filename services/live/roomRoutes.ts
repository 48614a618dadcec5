import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import * as z from "zod";
import { ROOMS_PATH } from "../../protocol/api/rooms";
import { MAX_PLAYERS } from "../../protocol/layer2/transition/seats";
import { parseRequest } from "../../runtime/http/httpError";
import type { Referee } from "./referee";

const MAX_BODY_BYTES = 4_096;
/** The headers that show that a request comes from a browser or through a proxy. */
const FOREIGN_HEADERS = ["origin", "x-forwarded-for", "forwarded", "x-real-ip"];

const whole = z.int().min(1).max(0xffff_ffff);
const decimal = z.string().regex(/^(0|[1-9]\d{0,77})$/, "expected a decimal number");
const key = z.string().min(1).max(200);
const settings = z.object({
  gameId: whole,
  stake: decimal,
  seats: whole,
  moveSeconds: whole,
  lifeSeconds: whole,
  allowsItems: z.boolean(),
});
const player = z.object({
  owner: z.string().regex(/^0x[0-9a-f]{40}$/, "expected an address in lower case"),
  client: z.object({ id: key, address: key }),
});
const roomRequest = z
  .object({ settings, players: z.array(player).max(MAX_PLAYERS) })
  .refine(
    ({ settings: { seats }, players }) =>
      players.length === seats && new Set(players.map(({ owner }) => owner)).size === seats,
    { path: ["players"], error: "expected a different owner for each seat" },
  );
const roomTable = z.object({ index: whole, opening: decimal.transform(BigInt) });
const roomParams = z.object({ lock: z.string() });

/**
 * Hides a route from everyone but the programs on this machine, where the lobby runs. On a site with several machines,
 * the referee's port is also open to the private network, because the reverse proxy may be on another machine.
 */
async function requireLobby({ socket, headers }: FastifyRequest, reply: FastifyReply): Promise<unknown> {
  const isLocal = socket.remoteAddress === socket.localAddress || socket.remoteAddress === "127.0.0.1";
  if (isLocal && !FOREIGN_HEADERS.some((name) => name in headers)) return undefined;
  reply.callNotFound();
  return reply;
}

/** Serves `ROOMS_PATH` to the lobby. */
export function addRoomRoutes(app: FastifyInstance, referee: Referee): void {
  const options = { onRequest: requireLobby, bodyLimit: MAX_BODY_BYTES };
  app.post(ROOMS_PATH, options, ({ body }) => referee.open(parseRequest(roomRequest, body)));
  app.put(`${ROOMS_PATH}/:lock/table`, options, async ({ params, body }) => {
    referee.bind(parseRequest(roomParams, params).lock, parseRequest(roomTable, body));
    return {};
  });
  app.delete(`${ROOMS_PATH}/:lock`, options, async ({ params }) => {
    referee.abandon(parseRequest(roomParams, params).lock);
    return {};
  });
}
