import * as z from "zod";
import { ROOM_ERRORS, type RoomError } from "../../../protocol/api/live";
import { ROOMS_PATH, type RoomGrant, type RoomRequest, type RoomTable } from "../../../protocol/api/rooms";
import { serviceFetch } from "../../../runtime/http/fetchFor";
import type { Log } from "../../../runtime/log/log";
import type { SessionId } from "../../../sdk/layer2/terms";

/** How long to wait for the referee. Matched players wait meanwhile, and have only ten seconds to take their seats. */
const TIMEOUT_MS = 5_000;

const grant = z.object({ lock: z.string().regex(/^0x[0-9a-f]{64}$/), tokens: z.array(z.string()) });
const refusal = z.object({
  error: z.enum(ROOM_ERRORS),
  owners: z.array(z.string()).optional(),
});

/** The referee's reason for giving no room. */
export interface RoomRefusal {
  readonly error: RoomError;
  /** The players who caused it, if it does not concern all of them. */
  readonly owners?: readonly string[] | undefined;
}

/** The rooms in which a referee runs real-time matches. No method rejects. */
export interface Rooms {
  /** Asks for a room, which has a new lock. */
  open(request: RoomRequest): Promise<RoomGrant | RoomRefusal>;
  /** Binds a room to its table, and returns true if the referee has confirmed it. */
  bind(lock: string, table: SessionId): Promise<boolean>;
  /** Discards a room unless its table has started. If the request fails, the room expires by itself. */
  discard(lock: string): Promise<void>;
}

/** Calls the referee's routes at `ROOMS_PATH`. */
export class RefereeRooms implements Rooms {
  /** @param url The referee's URL. Without one, no game is refereed. */
  constructor(
    private readonly url: string | undefined,
    private readonly log?: Pick<Log, "warn">,
  ) {}

  async open(request: RoomRequest): Promise<RoomGrant | RoomRefusal> {
    if (this.url === undefined) return { error: "NOT_REFEREED" };
    const response = await this.send("POST", "", request);
    const room = grant.safeParse(response?.body).data;
    if (room?.tokens.length === request.players.length) return room;
    return refusal.safeParse(response?.body).data ?? { error: "REFEREE_BUSY" };
  }

  async bind(lock: string, { index, opening }: SessionId): Promise<boolean> {
    const table: RoomTable = { index, opening: `${opening}` };
    const response = await this.send("PUT", `/${lock}/table`, table);
    return response?.ok === true;
  }

  async discard(lock: string): Promise<void> {
    await this.send("DELETE", `/${lock}`);
  }

  /** Sends a request. Returns undefined if it fails or its response is malformed. */
  private async send(method: string, path: string, body?: object) {
    const json = body && { headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    try {
      const response = await serviceFetch(`${this.url}${ROOMS_PATH}${path}`, { method, headers: {}, signal, ...json });
      const text = await response.text();
      return { ok: response.ok, body: text === "" ? undefined : (JSON.parse(text) as unknown) };
    } catch (error) {
      this.log?.warn({ method, error }, "referee unavailable");
      return undefined;
    }
  }
}
