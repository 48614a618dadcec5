import { WebSocket } from "ws";
import * as z from "zod";
import { SOCKET } from "../../relayer/layer2/sequencer/api/requestMessages";

/** The sequencer's limits on the number of topics per connection (`subscribed`) and per message (`atOnce`). */
const TOPIC_LIMITS = { subscribed: 4_000, atOnce: 1_000 } as const;
const HANDSHAKE_MS = 5_000;
/** Time without a ping after which the connection is considered dead. The sequencer pings twice within this time. */
const IDLE_TIMEOUT_MS = 70_000;

const response = z.union([
  z.object({ event: z.literal("session"), index: z.int(), session: z.unknown().optional() }),
  z.object({ event: z.literal("owner"), owner: z.string().length(42) }),
  z.object({ id: z.unknown(), subscribed: z.int().optional() }),
]);

const isTable = (topic: string): boolean => topic.startsWith("table:");
const isOwner = (topic: string): boolean => topic.length === 42;

/**
 * Subscribes at the sequencer to the tables and accounts that clients are interested in, and reports their changes
 * immediately.
 */
export class SequencerFeed {
  private socket: WebSocket | undefined;
  private readonly followed = new Set<string>();
  /** The subscription request that is awaiting a response. */
  private asked: { readonly way: "subscribe" | "unsubscribe"; readonly topics: readonly string[] } | undefined;
  /** Topics that were wanted while the connection was lost, and whose changes may have been missed. */
  private missed = new Set<string>();
  private wasLost = false;

  constructor(
    private readonly sequencer: string,
    private readonly wanted: ReadonlyMap<string, unknown>,
    private readonly tell: (topics: readonly string[], session?: unknown) => void,
  ) {}

  /** Opens the socket, unless it is open. */
  connect(): void {
    if (this.socket !== undefined) return;
    const url = new URL(SOCKET.path, this.sequencer.replace(/^http/, "ws"));
    const socket = new WebSocket(url, { maxPayload: SOCKET.maxBytes, handshakeTimeout: HANDSHAKE_MS });
    const idleTimer = setTimeout(() => socket.terminate(), IDLE_TIMEOUT_MS).unref();
    socket.on("open", () => (this.missed = new Set(this.wasLost ? this.wanted.keys() : [])));
    socket.on("ping", () => idleTimer.refresh());
    socket.on("error", () => socket.terminate());
    socket.on("message", (data) => {
      try {
        this.take(response.parse(JSON.parse(String(data))));
      } catch {
        socket.terminate();
      }
    });
    socket.on("close", () => {
      clearTimeout(idleTimer);
      this.wasLost = true;
      this.followed.clear();
      this.socket = this.asked = undefined;
    });
    this.socket = socket;
  }

  /** Sends at most one subscribe or unsubscribe request to bring the subscriptions closer to the wanted topics. */
  subscribe(): void {
    if (this.socket?.readyState !== WebSocket.OPEN || this.asked !== undefined) return;
    const fresh = [...this.wanted.keys()].filter(
      (each) => !this.followed.has(each) && (isTable(each) || isOwner(each)),
    );
    const room = Math.min(TOPIC_LIMITS.subscribed - this.followed.size, fresh.length);
    const way = room > 0 ? "subscribe" : "unsubscribe";
    const all = room > 0 ? fresh.slice(0, room) : [...this.followed].filter((topic) => !this.wanted.has(topic));
    const topics = all.slice(0, TOPIC_LIMITS.atOnce);
    if (topics.length === 0) return;
    this.asked = { way, topics };
    const sessions = topics.filter(isTable).map((topic) => Number(topic.slice("table:".length)));
    this.socket.send(JSON.stringify({ id: 0, [way]: { sessions, owners: topics.filter(isOwner) } }));
  }

  /**
   * Returns the wanted tables that are not subscribed, so their changes would go unnoticed. Their clients are prompted
   * to refetch anyway, because a move clock is running.
   */
  unfollowedTables(): readonly string[] {
    return [...this.wanted.keys()].filter((topic) => isTable(topic) && !this.followed.has(topic));
  }

  /** Returns true if a topic is a table to which the sequencer has confirmed a subscription. */
  followsTable(topic: string): boolean {
    return isTable(topic) && this.followed.has(topic);
  }

  close(): void {
    this.socket?.terminate();
  }

  private take(message: z.output<typeof response>): void {
    if ("event" in message)
      return message.event === "owner"
        ? this.tell([message.owner])
        : this.tell([`table:${message.index}`], message.session);
    const { way, topics = [] } = this.asked ?? {};
    this.asked = undefined;
    if (message.subscribed === undefined) return;
    for (const topic of topics) this.followed[way === "subscribe" ? "add" : "delete"](topic);
    if (way === "subscribe") this.tell(topics.filter((topic) => isTable(topic) || this.missed.delete(topic)));
  }
}
