import { ATTEMPT_PARAMETER, LIVE_PATH, MATCH_PARAMETER, PAGE_PARAMETER } from "../../protocol/api/live";
import { decodeRefereeMessage, type RefereeMessage } from "../../protocol/game/liveMessages";
import { bytesToHex } from "../../protocol/hex";
import { ServerError, ask, socketAt, type Server } from "../site/server";
import { OPEN } from "../transport/liveness";
import type { SocketLike } from "../transport/webSocketTransport";
import type { RefereeConnection } from "./matchPlayer";

/** The time without a message after which a connection is considered dead. The referee sends one every second. */
const IDLE_TIMEOUT_MS = 3_000;
/** The time allowed for a handshake. It grows by this much with each failure, so that a slow link can connect. */
const HANDSHAKE_MS = 3_000;
const MAX_HANDSHAKE_MS = 30_000;
/** The pause before the second attempt to reconnect. It doubles with each attempt. The first attempt is immediate. */
const FIRST_RETRY_MS = 200;
const MAX_RETRY_MS = 1_000;

/**
 * The state of a `MatchLink`:
 * - `connecting`: the link is connecting or reconnecting.
 * - `connected`: the referee's messages are arriving.
 * - `replaced`: another page has taken over the seat. Call `connect` to take it back.
 * - `lost`: the referee does not have the match, because it was restarted or the table has ended.
 * - `closed`: the match has a result, or `close` was called.
 */
export type LinkStatus = "connecting" | "connected" | "replaced" | "lost" | "closed";

/** A WebSocket that also carries binary messages, as those of browsers and of the `ws` package do. */
type BinarySocket = Omit<SocketLike, "send"> & { binaryType: string; send(message: Uint8Array): void };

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
  private socket: BinarySocket | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private failures = 0;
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
    this.disconnect();
    this.attempts += 1;
    const path = `${this.path}&${PAGE_PARAMETER}=${this.page}&${ATTEMPT_PARAMETER}=${this.attempts}`;
    const socket = socketAt(this.server, path) as unknown as BinarySocket;
    socket.binaryType = "arraybuffer";
    this.socket = socket;
    this.expectMessage(Math.min(HANDSHAKE_MS * (this.failedHandshakes + 1), MAX_HANDSHAKE_MS));
    socket.addEventListener("message", ({ data }) => {
      if (socket === this.socket) this.receive(new Uint8Array(data as ArrayBuffer));
    });
    for (const type of ["close", "error"] as const) {
      socket.addEventListener(type, () => {
        if (socket === this.socket) this.retry();
      });
    }
    this.report("connecting");
  }

  send(message: Uint8Array): void {
    // A new connection may take inputs only after its snapshot, because the stamps start again with it.
    if (this.status === "connected" && this.socket?.readyState === OPEN) this.socket.send(message);
  }

  listen(listener: (message: RefereeMessage) => void): void {
    this.listener = listener;
    for (const message of this.sinceSnapshot) listener(message);
  }

  /** Closes the connection permanently. */
  close(): void {
    this.stop("closed");
  }

  private receive(bytes: Uint8Array): void {
    const message = decodeRefereeMessage(bytes);
    if (message === undefined) return this.retry();
    if (message.type === "replaced") return this.stop("replaced");
    this.failures = 0;
    this.failedHandshakes = 0;
    this.expectMessage(IDLE_TIMEOUT_MS);
    if (message.type === "snapshot" || message.type === "waiting") this.sinceSnapshot = [];
    this.sinceSnapshot.push(message);
    if (message.type === "verdict" || message.type === "cancelled") this.close();
    else this.report("connected");
    this.listener?.(message);
  }

  private expectMessage(timeoutMs: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.retry(), timeoutMs);
  }

  private retry(): void {
    const pauseMs = this.failures === 0 ? 0 : Math.min(FIRST_RETRY_MS * 2 ** (this.failures - 1), MAX_RETRY_MS);
    // A browser does not reveal why an upgrade failed, so a plain request finds out whether the match still exists.
    if (this.failures > 0) void this.checkMatch();
    this.failures += 1;
    if (this.status === "connecting") this.failedHandshakes += 1;
    this.disconnect();
    this.timer = setTimeout(() => this.connect(), pauseMs);
    this.report("connecting");
  }

  private async checkMatch(): Promise<void> {
    const failure = await ask(this.server, this.path).catch((error: unknown) => error);
    const isUnknown = failure instanceof ServerError && failure.code === "UNKNOWN_MATCH";
    if (isUnknown && this.status === "connecting") this.stop("lost");
  }

  private stop(status: LinkStatus): void {
    this.disconnect();
    this.report(status);
  }

  private disconnect(): void {
    const { socket } = this;
    clearTimeout(this.timer);
    this.socket = undefined;
    socket?.close();
  }

  private report(status: LinkStatus): void {
    if (status === this.status) return;
    this.status = status;
    this.onStatus?.(status);
  }
}
