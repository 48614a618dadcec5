import { OPEN } from "../transport/liveness";
import type { SocketLike } from "../transport/webSocketTransport";
import { socketAt, type Server } from "./server";

/** After this long without a message, the subscription is repeated to test the connection. */
const IDLE_MS = 5_000;
/** After waiting this long for a response, pushes are no longer relied on, so the table polls. */
const DOUBT_MS = 2_500;
/** After waiting this long, the socket is replaced. It is not given up sooner, because a new one may be blocked. */
const DEAD_MS = 25_000;

/** A message from the sequencer. None of its fields can be trusted to have any format. */
type Message = Partial<Record<"id" | "event" | "session" | "finished" | "results", unknown>>;

/** One WebSocket connection in the seat lane, which is subscribed to the seat's table. */
export class SeatSocket {
  /** True while the subscription is confirmed and the sequencer responds. */
  isLive = false;
  isClosed = false;
  private readonly asked = new Map<unknown, (response?: Message) => void>();
  private count = 0;
  private heardAt = 0;
  /** Since when the socket has been waiting to open, or for a response, without receiving anything. */
  private waitingSince: number | undefined = Date.now();

  private constructor(
    private readonly socket: SocketLike,
    private readonly index: number,
    private readonly onChange: (pushed?: unknown) => void,
  ) {
    for (const type of ["close", "error"] as const) socket.addEventListener(type, () => this.close());
    socket.addEventListener("open", () => void this.subscribe());
    socket.addEventListener("message", ({ data }) => this.receive(String(data)));
  }

  /**
   * Opens a socket, or returns `undefined` if the platform has no WebSocket class.
   * @param query The query string that carries the seat token.
   * @param index The leaf index of the table.
   */
  static open(server: Server, query: string, index: number, onChange: (pushed?: unknown) => void) {
    try {
      return new SeatSocket(socketAt(server, `/rollup/ws${query}`), index, onChange);
    } catch {
      return undefined;
    }
  }

  /** Sends a request. Resolves to its response, or to `undefined` if the socket is not open or closes first. */
  async ask(request: object): Promise<Message | undefined> {
    if (this.isClosed || this.socket.readyState !== OPEN) return undefined;
    const id = this.count++;
    this.waitingSince ??= Date.now();
    return new Promise((resolve) => {
      this.asked.set(id, resolve);
      this.socket.send(JSON.stringify({ id, ...request }));
    });
  }

  /** Subscribes to the table. The response has the current `session`, so this also serves as a read. */
  async subscribe(): Promise<Message | undefined> {
    const response = await this.ask({ subscribe: { sessions: [this.index] } });
    this.setLive(!this.isClosed && response?.session !== undefined);
    return response;
  }

  /** Tests an idle connection, and closes a dead one. Call it every second. */
  check(): void {
    const now = Date.now();
    const waitedMs = now - (this.waitingSince ?? now);
    if (waitedMs >= DEAD_MS) return this.close();
    if (waitedMs >= DOUBT_MS) this.setLive(false);
    if (this.waitingSince === undefined && now >= this.heardAt + IDLE_MS) void this.subscribe();
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.socket.close();
    for (const resolve of this.asked.values()) resolve();
    this.setLive(false);
  }

  private setLive(isLive: boolean): void {
    if (this.isLive === isLive) return;
    this.isLive = isLive;
    this.onChange();
  }

  private receive(text: string): void {
    let message: Message;
    try {
      message = { ...(JSON.parse(text) as Message) };
    } catch {
      return;
    }
    [this.heardAt, this.waitingSince] = [Date.now(), undefined];
    if (message.event === "session") this.onChange(message.session);
    this.asked.get(message.id)?.(message);
    this.asked.delete(message.id);
  }
}
