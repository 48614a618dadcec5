import { ATTEMPT_PARAMETER, LIVE_PATH, MATCH_PARAMETER, PAGE_PARAMETER } from "../../protocol/api/live";
import { decodeRefereeMessage, type RefereeMessage } from "../../protocol/game/liveMessages";
import { bytesToHex } from "../../protocol/hex";
import { ServerError, ask, socketAt, type Server } from "../site/server";
import { ReconnectingSocket, type SocketLike } from "../transport/reconnectingSocket";
import type { RefereeConnection } from "./matchPlayer";

/** The time without a message after which a connection is considered dead. The referee sends one every second. */
const IDLE_TIMEOUT_MS = 3_000;
/** The time allowed for a handshake. It grows by this much with each failure, so that a slow link can connect. */
const HANDSHAKE_MS = 3_000;
const MAX_HANDSHAKE_MS = 30_000;
/** The pauses from the second attempt to reconnect on. The first attempt is immediate. */
const BACKOFF = { firstMs: 200, maxMs: 1_000 };

/**
 * The state of a `MatchLink`:
 * - `connecting`: the link is connecting or reconnecting.
 * - `connected`: the referee's messages are arriving.
 * - `replaced`: another page has taken over the seat. Call `connect` to take it back.
 * - `lost`: the referee does not have the match, because it was restarted or the table has ended.
 * - `closed`: the match has a result, or `close` was called.
 */
export type LinkStatus = "connecting" | "connected" | "replaced" | "lost" | "closed";

/**
 * One seat's connection to a site's referee. It reconnects until the match has a result, and the referee then sends the
 * current world again.
 *
 * @example
 * ```ts
 * const connection = new MatchLink(server, storedToken);
 * connection.onStatus = (status) => console.log(status);
 * const player = new MatchPlayer({ rules, connection, seat, seats, onPosition });
 * ```
 */
export class MatchLink implements RefereeConnection {
  status: LinkStatus = "connecting";
  /** Called whenever `status` changes. */
  onStatus: ((status: LinkStatus) => void) | undefined;
  private listener: ((message: RefereeMessage) => void) | undefined;
  /** The messages since the last snapshot, which a new listener needs. A match has at most `MAX_TICKS` frames. */
  private sinceSnapshot: RefereeMessage[] = [];
  private readonly socket = new ReconnectingSocket({
    backoff: BACKOFF,
    retriesAtOnce: true,
    handshakeMs: () => Math.min(HANDSHAKE_MS * (this.failedHandshakes + 1), MAX_HANDSHAKE_MS),
    connect: () => this.nextSocket(),
    onMessage: (data) => this.receive(new Uint8Array(data as ArrayBuffer)),
    onDrop: () => this.dropped(),
  });
  /** True if a connection has failed since the referee's last message. */
  private hasFailed = false;
  /** The failures in a row that came before the first message. Losing a working connection is not one of them. */
  private failedHandshakes = 0;
  private attempts = 0;
  private readonly page = bytesToHex(crypto.getRandomValues(new Uint8Array(8)));
  private readonly path: string;

  /**
   * Connects to a match.
   * @param token The player's match token from the lobby. It is a credential. Store it to reconnect after a reload.
   */
  constructor(
    private readonly server: Server,
    readonly token: string,
  ) {
    this.path = `${LIVE_PATH}?${MATCH_PARAMETER}=${encodeURIComponent(token)}`;
    this.connect();
  }

  /** Opens a new connection, which replaces any other connection of this seat. */
  connect(): void {
    this.socket.open();
    this.report("connecting");
  }

  send(message: Uint8Array): void {
    // A new connection may take inputs only after its snapshot, because the stamps start again with it.
    if (this.status === "connected") this.socket.send(message);
  }

  listen(listener: (message: RefereeMessage) => void): void {
    this.listener = listener;
    for (const message of this.sinceSnapshot) listener(message);
  }

  /** Closes the connection permanently. */
  close(): void {
    this.stop("closed");
  }

  private nextSocket(): SocketLike {
    this.attempts += 1;
    const path = `${this.path}&${PAGE_PARAMETER}=${this.page}&${ATTEMPT_PARAMETER}=${this.attempts}`;
    return Object.assign(socketAt(this.server, path), { binaryType: "arraybuffer" });
  }

  private receive(bytes: Uint8Array): void {
    const message = decodeRefereeMessage(bytes);
    if (message === undefined) return this.socket.drop();
    if (message.type === "replaced") return this.stop("replaced");
    this.hasFailed = false;
    this.failedHandshakes = 0;
    this.socket.confirm();
    this.socket.setDeadline(IDLE_TIMEOUT_MS);
    if (message.type === "snapshot" || message.type === "waiting") this.sinceSnapshot = [];
    this.sinceSnapshot.push(message);
    if (message.type === "verdict" || message.type === "cancelled") this.close();
    else this.report("connected");
    this.listener?.(message);
  }

  private dropped(): void {
    // A browser does not reveal why an upgrade failed, so a plain request finds out whether the match still exists.
    if (this.hasFailed) void this.checkMatch();
    this.hasFailed = true;
    if (this.status === "connecting") this.failedHandshakes += 1;
    this.report("connecting");
  }

  private async checkMatch(): Promise<void> {
    const failure = await ask(this.server, this.path).catch((error: unknown) => error);
    const isUnknown = failure instanceof ServerError && failure.code === "UNKNOWN_MATCH";
    if (isUnknown && this.status === "connecting") this.stop("lost");
  }

  private stop(status: LinkStatus): void {
    this.socket.close();
    this.report(status);
  }

  private report(status: LinkStatus): void {
    if (status === this.status) return;
    this.status = status;
    this.onStatus?.(status);
  }
}
