import { hexlify } from "ethers";
import { parseSubmitted, type L2Session, type Submitted } from "../layer2/sequencerApi";
import type { SessionId } from "../layer2/terms";
import { OPEN } from "../transport/liveness";
import type { SocketLike } from "../transport/webSocketTransport";
import { socketAt, type Server } from "./server";
import { afterMove, parseReport, type TableReport } from "./tableReport";

/** After this long without a message, the connection is tested with a ping. No clock runs at a table that has ended. */
const IDLE_MS = { playing: 5_000, ended: 30_000 } as const;
/**
 * A socket is silent if it has received nothing for this long while a response is due. Within these bounds, the limit is
 * twice the previous wait, so that a slow sequencer is not given more work. It is also silent once a request is older
 * than the upper bound, so that a sequencer cannot stall a player by sending other messages.
 */
const SILENCE_MS = { min: 5_000, max: 15_000 } as const;
/** After waiting this long, the socket is replaced. It is not given up sooner, because a new one may be blocked. */
const DEAD_MS = 25_000;

/** A message from the sequencer. None of its fields can be trusted to have any format. */
type Message = Partial<Record<"id" | "event" | "events" | "session" | "finished" | "move" | "results", unknown>>;

export interface SeatListener {
  /** Called with the table after each change, in the sequencer's order. */
  onReport(report: TableReport): void;
  /** Called when the socket has become silent, has recovered from that, or has closed. */
  onStatus(): void;
}

/** One WebSocket connection in the seat lane, which is subscribed to the seat's table. */
export class SeatSocket {
  isClosed = false;
  isSilent = false;
  private isSubscribed = false;
  /** The session as of the last message, to which the next pushed move applies. */
  private session: L2Session | undefined;
  private readonly asked = new Map<unknown, { readonly at: number; readonly resolve: (response?: Message) => void }>();
  private count = 0;
  private heardAt = 0;
  /** Since when the socket has been waiting to open, or for a response, without receiving anything. */
  private waitingSince: number | undefined = Date.now();
  private silenceMs: number = SILENCE_MS.min;

  private constructor(
    private readonly socket: SocketLike,
    private readonly table: SessionId,
    private readonly listener: SeatListener,
  ) {
    for (const type of ["close", "error"] as const) socket.addEventListener(type, () => this.close());
    socket.addEventListener("open", () => void this.subscribe());
    socket.addEventListener("message", ({ data }) => this.receive(String(data)));
  }

  /**
   * Opens a socket, or returns `undefined` if the platform has no WebSocket class.
   * @param query The query string that carries the seat token.
   */
  static open(server: Server, query: string, table: SessionId, listener: SeatListener): SeatSocket | undefined {
    try {
      return new SeatSocket(socketAt(server, `/rollup/ws${query}`), table, listener);
    } catch {
      return undefined;
    }
  }

  /** True while the subscription is confirmed and the sequencer responds. */
  get isLive(): boolean {
    return this.isSubscribed && !this.isSilent && !this.isClosed;
  }

  /** Reads the table by repeating the subscription. Resolves to `undefined` if the socket cannot do that. */
  async read(): Promise<TableReport | undefined> {
    const response = await this.ask({ subscribe: { sessions: [this.table.index] } });
    return response && parseReport(response, this.table);
  }

  /** Submits a transaction. Resolves to `undefined` if the socket cannot do that. */
  async submit(signed: Uint8Array): Promise<Submitted | undefined> {
    const response = await this.ask({ submit: [hexlify(signed)] });
    return parseSubmitted(response?.results, signed);
  }

  /** Tests an idle connection, and closes a dead one. Call it every second. */
  check(): void {
    const now = Date.now();
    const waitedMs = now - (this.waitingSince ?? now);
    if (Math.max(waitedMs, this.unansweredMs()) >= DEAD_MS) return this.close();
    if (waitedMs >= this.silenceMs || this.unansweredMs() >= SILENCE_MS.max) this.setSilent(true);
    const idleMs = this.session === undefined ? IDLE_MS.ended : IDLE_MS.playing;
    if (this.waitingSince === undefined && now >= this.heardAt + idleMs) void this.ask({ ping: true });
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.socket.close();
    for (const { resolve } of this.asked.values()) resolve();
    this.listener.onStatus();
  }

  private async subscribe(): Promise<void> {
    if ((await this.read()) === undefined) this.close();
  }

  /** Sends a request. Resolves to its response, or to `undefined` if the socket is not open or closes first. */
  private async ask(request: object): Promise<Message | undefined> {
    if (this.isClosed || this.socket.readyState !== OPEN) return undefined;
    const id = this.count++;
    if (this.asked.size === 0) this.waitingSince = Date.now();
    return new Promise((resolve) => {
      this.asked.set(id, { at: Date.now(), resolve });
      this.socket.send(JSON.stringify({ id, ...request }));
    });
  }

  /** Returns the age of the oldest request that has no response. */
  private unansweredMs(): number {
    const [oldest] = this.asked.values();
    return oldest === undefined ? 0 : Date.now() - oldest.at;
  }

  private setSilent(isSilent: boolean): void {
    if (this.isSilent === isSilent) return;
    this.isSilent = isSilent;
    this.listener.onStatus();
  }

  private receive(text: string): void {
    let message: Message;
    try {
      message = { ...(JSON.parse(text) as Message) };
    } catch {
      return;
    }
    // The response to a submission carries the events that occurred while it was pending.
    const events = Array.isArray(message.events) ? (message.events as readonly Message[]) : [];
    for (const event of [...events, message]) this.apply({ ...event });
    this.asked.get(message.id)?.resolve(message);
    this.asked.delete(message.id);
    const now = Date.now();
    if (this.waitingSince !== undefined) {
      this.silenceMs = Math.min(Math.max(2 * (now - this.waitingSince), SILENCE_MS.min), SILENCE_MS.max);
    }
    this.heardAt = now;
    this.waitingSince = this.asked.size > 0 ? now : undefined;
    this.setSilent(this.unansweredMs() >= SILENCE_MS.max);
  }

  /** Updates the session from an event or a response, and reports it unless the caller of `read` gets it. */
  private apply(message: Message): void {
    const moved = message.event === "move" && this.session ? afterMove(this.session, message.move) : undefined;
    const report = moved ? { session: moved } : "session" in message ? parseReport(message, this.table) : undefined;
    if (report === undefined) return;
    this.session = report.session;
    if (this.isSubscribed && message.event === undefined) return;
    this.isSubscribed = true;
    this.listener.onReport(report);
  }
}
