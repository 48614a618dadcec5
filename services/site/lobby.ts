import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { clientAddress } from "../../runtime/http/clientAddress";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";

/** Time for which a table is listed after its player's last heartbeat. */
const SHOWN_MS = 30_000;
const MAX_TABLES = 5_000;
const MAX_OF_ADDRESS = 32;
const MAX_SHOWN = 20;

const game = z.string().regex(/^[A-Za-z0-9]{1,32}$/, "give the name of a game");
const offer = z.strictObject({
  game,
  session: z
    .int()
    .positive()
    .max(2 ** 32 - 1),
});
const query = z.strictObject({ game });

type Offer = z.output<typeof offer>;

interface WaitingTable extends Offer {
  /** Name under which its network address is limited (`clientAddress`). */
  readonly client: string;
  readonly seenAt: number;
}

/** Waiting tables. Unverified: a joining player checks on layer 2 that the seat is free. */
export class Lobby {
  /** Tables by session and client, so that others cannot replace one; least recently seen first. */
  private readonly tables = new Map<string, WaitingTable>();

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  /** Records a heartbeat of a waiting player. Throws LOBBY_FULL beyond the limits per address and in total. */
  keep(table: Offer, address: string): void {
    this.forgetSilent();
    const client = clientAddress(address);
    const key = `${table.session} ${client}`;
    if (!this.tables.delete(key)) {
      const own = [...this.tables.values()].filter((each) => each.client === client);
      if (own.length >= MAX_OF_ADDRESS || this.tables.size >= MAX_TABLES) {
        throw new HttpError(
          429,
          "LOBBY_FULL",
          "too many tables wait already: join one of them, or send your invitation",
        );
      }
    }
    this.tables.set(key, { ...table, client, seenAt: this.clock.monotonic() });
  }

  /** Waiting sessions, most recently seen first; no address has a second one before each has its first. */
  open(name: string): readonly number[] {
    this.forgetSilent();
    const counts = new Map<string, number>();
    const ranked = [...this.tables.values()]
      .filter((table) => table.game === name)
      .reverse()
      .map(({ session, client }) => {
        const rank = counts.get(client) ?? 0;
        counts.set(client, rank + 1);
        return { session, rank };
      });
    return [...new Set(ranked.sort((a, b) => a.rank - b.rank).map(({ session }) => session))].slice(0, MAX_SHOWN);
  }

  private forgetSilent(): void {
    for (const [key, { seenAt }] of this.tables) {
      if (seenAt + SHOWN_MS > this.clock.monotonic()) return;
      this.tables.delete(key);
    }
  }
}

export function addLobbyRoutes(app: FastifyInstance, lobby: Lobby): void {
  app.get("/lobby", async (request) => ({ sessions: lobby.open(parseRequest(query, request.query).game) }));
  app.post("/lobby", async (request) => {
    const table = parseRequest(offer, request.body);
    lobby.keep(table, request.ip);
    return { kept: table.session };
  });
}
