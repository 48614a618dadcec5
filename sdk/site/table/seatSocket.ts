import { hexlify } from "ethers";
import { parseSubmitted, type L2Session, type Submitted } from "../../layer2/sequencerApi";
import type { SessionId } from "../../layer2/terms";
import { ReconnectingSocket, type SocketLike } from "../../transport/reconnectingSocket";
import { socketAt, type Server } from "../server";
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
const BACKOFF = { firstMs: 250, maxMs: 1_000 };

/** A message from the sequencer. None of its fields can be trusted to have any format. */
type Message = Partial<Record<"id" | "event" | "events" | "session" | "finished" | "move" | "results", unknown>>;

export interface SeatListener {
  /** Called with the table after each change, in the sequencer's order. */
  onReport(report: TableReport): void;
  /** Called when the socket has become silent, has recovered from that, or has lost its connection. */
  onStatus(): void;
}

/** The WebSocket of the seat lane, which is subscribed to the seat's table. */
export class SeatSocket {
  isSilent = false;
  private readonly socket = new ReconnectingSocket({
    backoff: BACKOFF,
    connect: () => this.nextSocket(),
    onOpen: () => void this.subscribe(),
    onMessage: (data) => this.receive(String(data)),
    onDrop: () => this.forgetConnection(),
  });
  private isSubscribed = false;
  private isFirst = true;
  /** The session as of the last message, to which the next pushed move applies. */
  private session: L2Session | undefined;
  private readonly asked = new Map<unknown, { readonly at: number; readonly resolve: (response?: Message) => void }>();
  private count = 0;
  private heardAt = 0;
  /** Since when the socket has been waiting to open, or for a response, without receiving anything. */
  private waitingSince: number | undefined;
  private silenceMs: number = SILENCE_MS.min;

  /** @param query Returns the query string that carries the seat token, or `undefined` while there is no token. */
  constructor(
    private readonly server: Server,
    private readonly query: () => string | undefined,
    private readonly table: SessionId,
    private readonly listener: SeatListener,
  ) {}

  /** True while the subscription is confirmed and the sequencer responds. */
  get isLive(): boolean {
    return this.isSubscribed && !this.isSilent;
  }

  /** True while the socket is live, or its first connection is still being made. */
  get reportsMoves(): boolean {
    return this.isLive || (this.isFirst && this.socket.isRunning && !this.isSilent);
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

  /** Connects once there is a token, tests an idle connection, and replaces a dead one. Call it every second. */
  check(): void {
    if (!this.socket.isRunning && this.query() !== undefined) return this.socket.open();
    const now = Date.now();
    const waitedMs = now - (this.waitingSince ?? now);
    if (Math.max(waitedMs, this.unansweredMs()) >= DEAD_MS) return this.socket.drop();
    if (waitedMs >= this.silenceMs || this.unansweredMs() >= SILENCE_MS.max) this.setSilent(true);
    const idleMs = this.session === undefined ? IDLE_MS.ended : IDLE_MS.playing;
    if (this.waitingSince === undefined && now >= this.heardAt + idleMs) void this.ask({ ping: true });
  }

  close(): void {
    this.socket.close();
    this.forgetConnection();
  }

  /** Returns `undefined` if there is no token, or if the platform has no WebSocket class. */
  private nextSocket(): SocketLike | undefined {
    const query = this.query();
    if (query === undefined) return undefined;
    try {
      const socket = socketAt(this.server, `/rollup/ws${query}`);
      this.waitingSince = Date.now();
      return socket;
    } catch {
      this.isFirst = false;
      return undefined;
    }
  }

  private forgetConnection(): void {
    this.isFirst = false;
    this.isSubscribed = false;
    this.isSilent = false;
    this.session = undefined;
    this.waitingSince = undefined;
    this.silenceMs = SILENCE_MS.min;
    for (const { resolve } of this.asked.values()) resolve();
    this.asked.clear();
    this.listener.onStatus();
  }

  private async subscribe(): Promise<void> {
    if ((await this.read()) === undefined) this.socket.drop();
    else this.socket.confirm(BACKOFF.maxMs);
  }

  /** Sends a request. Resolves to its response, or to `undefined` if the socket is not open or closes first. */
  private async ask(request: object): Promise<Message | undefined> {
    if (!this.socket.isOpen) return undefined;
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
