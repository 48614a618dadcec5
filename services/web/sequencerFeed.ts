import { WebSocket } from "ws";
import * as z from "zod";
import { SOCKET } from "../../relayer/layer2/sequencer/api/requestMessages";
import { closeWhenMoved } from "../../runtime/http/closeWhenMoved";
import { ReconnectingSocket, type SocketLike } from "../../sdk/transport/reconnectingSocket";

/** The sequencer's limits on the number of topics per connection (`subscribed`) and per message (`atOnce`). */
const TOPIC_LIMITS = { subscribed: 4_000, atOnce: 1_000 } as const;
/** The most connections that one feed opens. Together they follow several times the players of a full rollup. */
const MAX_CONNECTIONS = 8;
const BACKOFF = { firstMs: 500, maxMs: 1_000 };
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

type Wanted = ReadonlyMap<string, unknown>;
type Tell = (topics: readonly string[], session?: unknown) => void;

/**
 * Subscribes at the sequencer to the tables and accounts that clients are interested in, and reports their changes
 * immediately. It opens another connection whenever the present ones have no room for a topic.
 */
export class SequencerFeed {
  private readonly connections: Connection[];

  constructor(
    private readonly sequencer: string,
    private readonly wanted: Wanted,
    private readonly tell: Tell,
  ) {
    this.connections = [new Connection(sequencer, wanted, tell)];
  }

  /** Starts the connections that are not running. They reconnect by themselves while any topic is wanted. */
  connect(): void {
    for (const connection of this.connections) connection.connect();
  }

  /** Sends at most one request on each connection, to bring the subscriptions closer to the wanted topics. */
  subscribe(): void {
    const { connections } = this;
    const fresh = [...this.wanted.keys()].filter(
      (topic) => (isTable(topic) || isOwner(topic)) && !connections.some((each) => each.has(topic)),
    );
    for (const connection of connections) connection.subscribe(fresh);
    if (fresh.length > 0 && connections.length < MAX_CONNECTIONS && connections.every(({ isFull }) => isFull)) {
      connections.push(new Connection(this.sequencer, this.wanted, this.tell));
    }
  }

  /**
   * Returns the wanted tables that are not subscribed, so their changes would go unnoticed. Their clients are prompted
   * to refetch anyway, because a move clock is running.
   */
  unfollowedTables(): readonly string[] {
    return [...this.wanted.keys()].filter((topic) => isTable(topic) && !this.followsTable(topic));
  }

  /** Returns true if a topic is a table to which the sequencer has confirmed a subscription. */
  followsTable(topic: string): boolean {
    return isTable(topic) && this.connections.some(({ followed }) => followed.has(topic));
  }

  close(): void {
    for (const connection of this.connections) connection.close();
  }
}

/** One WebSocket to the sequencer, and its subscriptions. */
class Connection {
  /** The topics to which the sequencer has confirmed a subscription. */
  readonly followed = new Set<string>();
  private readonly socket: ReconnectingSocket = new ReconnectingSocket({
    backoff: BACKOFF,
    handshakeMs: () => HANDSHAKE_MS,
    connect: () => this.nextSocket(),
    onOpen: () => {
      this.socket.setDeadline(IDLE_TIMEOUT_MS);
      this.missed = new Set(this.wasLost ? this.wanted.keys() : []);
    },
    onMessage: (data) => {
      try {
        this.take(response.parse(JSON.parse(String(data))));
      } catch {
        this.socket.drop();
      }
    },
    onDrop: () => (this.wanted.size === 0 ? this.close() : this.forgetSubscriptions()),
  });
  /** The subscription request that is awaiting a response. */
  private asked: { readonly way: "subscribe" | "unsubscribe"; readonly topics: ReadonlySet<string> } | undefined;
  /** Topics that were wanted while the connection was lost, and whose changes may have been missed. */
  private missed = new Set<string>();
  private wasLost = false;

  constructor(
    private readonly sequencer: string,
    private readonly wanted: Wanted,
    private readonly tell: Tell,
  ) {}

  get isFull(): boolean {
    return this.followed.size === TOPIC_LIMITS.subscribed && this.asked === undefined;
  }

  has(topic: string): boolean {
    return this.followed.has(topic) || this.asked?.topics.has(topic) === true;
  }

  connect(): void {
    if (!this.socket.isRunning) this.socket.open();
  }

  /** Removes the topics that it has room for from `fresh` and subscribes to them, or else drops unwanted topics. */
  subscribe(fresh: string[]): void {
    if (!this.socket.isOpen || this.asked !== undefined) return;
    const added = fresh.splice(0, Math.min(TOPIC_LIMITS.subscribed - this.followed.size, TOPIC_LIMITS.atOnce));
    const way = added.length > 0 ? "subscribe" : "unsubscribe";
    const unwanted = (): string[] => [...this.followed].filter((topic) => !this.wanted.has(topic));
    const topics = way === "subscribe" ? added : unwanted().slice(0, TOPIC_LIMITS.atOnce);
    if (topics.length === 0) return;
    this.asked = { way, topics: new Set(topics) };
    const sessions = topics.filter(isTable).map((topic) => Number(topic.slice("table:".length)));
    this.socket.send(JSON.stringify({ id: 0, [way]: { sessions, owners: topics.filter(isOwner) } }));
  }

  close(): void {
    this.socket.close();
    this.forgetSubscriptions();
  }

  private nextSocket(): SocketLike {
    const url = new URL(SOCKET.path, this.sequencer.replace(/^http/, "ws"));
    const socket = new WebSocket(url, { maxPayload: SOCKET.maxBytes });
    socket.on("upgrade", (handshake) => void closeWhenMoved(handshake.socket, url.hostname));
    socket.on("ping", () => this.socket.setDeadline(IDLE_TIMEOUT_MS));
    return {
      get readyState() {
        return socket.readyState;
      },
      send: (text) => socket.send(text),
      // A closing handshake with a dead sequencer would keep the process alive.
      close: () => socket.terminate(),
      addEventListener: socket.addEventListener.bind(socket),
    };
  }

  private forgetSubscriptions(): void {
    this.wasLost = true;
    this.followed.clear();
    this.asked = undefined;
  }

  private take(message: z.output<typeof response>): void {
    if ("event" in message) {
      return message.event === "owner"
        ? this.tell([message.owner])
        : this.tell([`table:${message.index}`], message.session);
    }
    const { way, topics = [] } = this.asked ?? {};
    this.asked = undefined;
    if (message.subscribed === undefined) return;
    this.socket.confirm();
    for (const topic of topics) this.followed[way === "subscribe" ? "add" : "delete"](topic);
    if (way === "subscribe") this.tell([...topics].filter((topic) => isTable(topic) || this.missed.delete(topic)));
  }
}
