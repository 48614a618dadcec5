import type { FastifyInstance } from "fastify";
import { isHexString } from "ethers";
import { z } from "zod";
import { clientAddress } from "../../runtime/http/clientAddress";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";

/** Time for which a table is listed after its player's last heartbeat. */
const SHOWN_MS = 15_000;
/**
 * Time after which a silent player's seat is given back: browsers throttle hidden pages to one request a minute, and an
 * invitation takes time to send.
 */
const AWAY_MS = { open: 180_000, invited: 600_000 } as const;
const MAX_TABLES = 5_000;
const MAX_OF_ADDRESS = 32;
const MAX_SHOWN = 20;
const SWEEP_MS = 1_000;

const game = z.string().regex(/^[A-Za-z0-9]{1,32}$/, "give the name of a game");
const offer = z.strictObject({
  game,
  session: z
    .int()
    .positive()
    .max(2 ** 32 - 1),
  isPrivate: z.boolean().default(false),
  /** Signed `SessionLeave`. */
  leave: z
    .string()
    .max(400)
    .refine((value) => isHexString(value), "give a signed transaction")
    .optional(),
});
const query = z.strictObject({ game });

type Offer = z.output<typeof offer>;

interface WaitingTable extends Offer {
  readonly address: string;
  /** Name under which the address is limited (`clientAddress`). */
  readonly client: string;
  readonly seenAt: number;
}

/**
 * Waiting tables. Unverified: a joining player checks on layer 2 that the seat is free, and only the waiting player's
 * own signature gives a seat back.
 */
export class Lobby {
  /**
   * Tables by session and signature, least recently seen first. The signature is known to the player alone and stays
   * the same across network addresses, so others cannot refresh or replace the table.
   */
  private readonly tables = new Map<string, WaitingTable>();

  /** @param giveBack Submits the signed `SessionLeave` of a player who has gone, on behalf of its network address. */
  constructor(
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly giveBack: (leave: string, address: string) => Promise<void>,
  ) {}

  /** Records a heartbeat of a waiting player. Throws LOBBY_FULL beyond the limits per address and in total. */
  keep(table: Offer, address: string): void {
    const client = clientAddress(address);
    const key = `${table.session} ${table.leave ?? client}`;
    if (!this.tables.has(key)) {
      const own = [...this.tables.values()].filter((each) => each.client === client);
      if (own.length >= MAX_OF_ADDRESS || this.tables.size >= MAX_TABLES) {
        throw new HttpError(
          429,
          "LOBBY_FULL",
          "too many tables wait already: join one of them, or send your invitation",
        );
      }
    }
    this.tables.delete(key);
    this.tables.set(key, { ...table, address, client, seenAt: this.clock.monotonic() });
  }

  /** Sessions open to any opponent, most recently seen first. */
  open(name: string): readonly number[] {
    const since = this.clock.monotonic() - SHOWN_MS;
    const found = [...this.tables.values()]
      .filter((table) => table.game === name && !table.isPrivate && table.seenAt > since)
      .map(({ session }) => session);
    return [...new Set(found.reverse())].slice(0, MAX_SHOWN);
  }

  /** Gives back the seats of players who have gone. */
  async sweep(): Promise<void> {
    const gone = [...this.tables].filter(([, { isPrivate, seenAt }]) => {
      return this.clock.monotonic() >= seenAt + (isPrivate ? AWAY_MS.invited : AWAY_MS.open);
    });
    // Remove all before the first await: the next sweep runs in a second.
    for (const [key] of gone) this.tables.delete(key);
    for (const [, { leave, address }] of gone) if (leave !== undefined) await this.giveBack(leave, address);
  }
}

export function addLobbyRoutes(app: FastifyInstance, lobby: Lobby): void {
  app.get("/lobby", async (request) => ({ sessions: lobby.open(parseRequest(query, request.query).game) }));
  app.post("/lobby", async (request) => {
    const table = parseRequest(offer, request.body);
    lobby.keep(table, request.ip);
    return { kept: table.session };
  });
  const timer = setInterval(() => void lobby.sweep(), SWEEP_MS);
  app.addHook("onClose", async () => clearInterval(timer));
}
