import { LOBBY_PATH, type FromLobby, type ToLobby } from "../../protocol/api/lobby";
import { CHANGES_PATH, MAX_TOPICS, RESULT_TOPIC, type Change } from "../../protocol/api/siteNetwork";
import { OPEN } from "../transport/liveness";
import type { SocketLike } from "../transport/webSocketTransport";
import { ensureToken } from "./clientToken";
import { socketAt, type Server } from "./server";

/** The time without a message after which the connection is considered dead. The server sends one within 50 seconds. */
const IDLE_TIMEOUT_MS = 60_000;
/** How long an unused connection stays open, so that it lasts from matchmaking to the game, and on to the next one. */
const LINGER_MS = 2_000;

/** A receiver of a site's change notifications. */
export interface Subscriber {
  /** The largest number of topics that `topics` returns. */
  readonly maxTopics: number;
  topics(): readonly string[];
  /** Called when the connection is open. Changes before that are not reported. */
  onOpen(): void;
  /** Called for each change on the connection, which includes the topics of other subscribers. */
  onChange(topic: string, pushed?: unknown): void;
}

export interface Subscription {
  /** Resolves when the subscription or its connection has ended. */
  readonly ended: Promise<void>;
  /** Reads the subscriber's topics again. */
  update(): void;
  end(): void;
}

/** The use of a connection for one matchmaking ticket. */
export interface LobbyVisit {
  send(message: ToLobby): void;
  /** @param hasBegun True if the lobby has completed the ticket. Otherwise, closing the connection withdraws it. */
  end(hasBegun: boolean): void;
}

interface Visitor {
  onMessage(message: FromLobby): void;
  onClose(): void;
}

const connections = new WeakMap<Server, Set<SiteSocket>>();

/**
 * A WebSocket to a site's web server, which the subscribers and the matchmaking of one `Server` object share.
 *
 * A site with several web servers has its lobby on only one of them. A client therefore connects to `CHANGES_PATH` until
 * it looks for a table, and then replaces that connection with one to `LOBBY_PATH`, which serves both.
 */
class SiteSocket {
  visitor: Visitor | undefined;
  /** The subscribers, each with the function that resolves its `ended`. */
  private readonly subscribers = new Map<Subscriber, () => void>();
  private readonly socket: SocketLike;
  private subscribed: readonly string[] = [];
  /** The challenge for the next ticket, which the lobby sends when a game begins. */
  private challenge: string | undefined;
  private isClosed = false;
  private idleTimer = setTimeout(() => this.close(), IDLE_TIMEOUT_MS);
  private lingerTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly server: Server,
    readonly path: string,
  ) {
    try {
      this.socket = socketAt(server, path);
    } catch (error) {
      clearTimeout(this.idleTimer);
      throw error;
    }
    connections.set(server, (connections.get(server) ?? new Set<SiteSocket>()).add(this));
    for (const type of ["close", "error"] as const) this.socket.addEventListener(type, () => this.close());
    this.socket.addEventListener("message", ({ data }) => this.receive(String(data)));
    this.socket.addEventListener("open", () => {
      if (this.isClosed) return;
      if (this.visitor !== undefined) this.send({ type: "hello" });
      this.update();
      for (const subscriber of this.subscribers.keys()) subscriber.onOpen();
    });
  }

  hasRoomFor({ maxTopics }: Subscriber): boolean {
    return [...this.subscribers.keys()].reduce((sum, other) => sum + other.maxTopics, maxTopics) <= MAX_TOPICS;
  }

  subscribe(subscriber: Subscriber): Subscription {
    clearTimeout(this.lingerTimer);
    const ended = new Promise<void>((resolve) => this.subscribers.set(subscriber, resolve));
    this.update();
    if (this.socket.readyState === OPEN) subscriber.onOpen();
    const end = (): void => {
      this.subscribers.get(subscriber)?.();
      if (!this.subscribers.delete(subscriber)) return;
      this.update();
      this.lingerIfUnused();
    };
    return { ended, end, update: () => this.update() };
  }

  visit(visitor: Visitor): LobbyVisit {
    clearTimeout(this.lingerTimer);
    this.visitor = visitor;
    const { challenge } = this;
    this.challenge = undefined;
    if (challenge === undefined) this.send({ type: "hello" });
    // The visitor can respond only after this method has returned.
    else setTimeout(() => visitor.onMessage({ type: "challenge", challenge }));
    const end = (hasBegun: boolean): void => {
      this.visitor = undefined;
      if (hasBegun) this.lingerIfUnused();
      else this.close();
    };
    return { end, send: (message) => this.send(message) };
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    connections.get(this.server)?.delete(this);
    clearTimeout(this.idleTimer);
    clearTimeout(this.lingerTimer);
    this.socket.close();
    this.visitor?.onClose();
    for (const resolve of this.subscribers.values()) resolve();
    this.subscribers.clear();
  }

  private lingerIfUnused(): void {
    if (this.isClosed || this.visitor !== undefined || this.subscribers.size > 0) return;
    this.lingerTimer = setTimeout(() => this.close(), LINGER_MS);
  }

  /** Sends the list of topics if it has changed. A result is reported only once, so its topic need not be removed. */
  private update(): void {
    const topics = [...new Set([...this.subscribers.keys()].flatMap((subscriber) => subscriber.topics()))];
    const isAdded = topics.some((topic) => !this.subscribed.includes(topic));
    const isRemoved = this.subscribed.some((topic) => !topics.includes(topic) && !topic.startsWith(RESULT_TOPIC));
    if ((isAdded || isRemoved) && this.send(topics)) this.subscribed = topics;
  }

  /** Sends a message, and returns true. Returns false if the connection is not open. */
  private send(message: ToLobby | readonly string[]): boolean {
    if (this.isClosed || this.socket.readyState !== OPEN) return false;
    this.socket.send(JSON.stringify(message));
    return true;
  }

  /** Ignores malformed messages. An exception here would terminate a Node.js program in the middle of a game. */
  private receive(text: string): void {
    if (this.isClosed) return;
    clearTimeout(this.idleTimer);
    this.idleTimer = setTimeout(() => this.close(), IDLE_TIMEOUT_MS);
    let message: unknown;
    try {
      message = JSON.parse(text);
    } catch {
      return;
    }
    if (!Array.isArray(message)) {
      const fromLobby = message as FromLobby | null;
      if (fromLobby?.type === "begun") this.challenge = fromLobby.challenge;
      return this.visitor?.onMessage(fromLobby as FromLobby);
    }
    for (const change of message as readonly Change[]) {
      const [topic, pushed] = Array.isArray(change) ? change : [change];
      if (typeof topic !== "string") continue;
      for (const subscriber of [...this.subscribers.keys()]) subscriber.onChange(topic, pushed);
    }
  }
}

const connectionsOf = (server: Server): readonly SiteSocket[] => [...(connections.get(server) ?? [])];

/** Subscribes to a site's change notifications until the connection ends. The caller decides when to try again. */
export function subscribe(server: Server, subscriber: Subscriber): Subscription {
  const shared = connectionsOf(server).find((connection) => connection.hasRoomFor(subscriber));
  return (shared ?? new SiteSocket(server, CHANGES_PATH)).subscribe(subscriber);
}

/** Greets a site's lobby, which responds with a challenge. It reuses the connection of an earlier visit if possible. */
export async function visitLobby(server: Server, visitor: Visitor): Promise<LobbyVisit> {
  const unused = connectionsOf(server).find((each) => each.path === LOBBY_PATH && each.visitor === undefined);
  if (unused !== undefined) return unused.visit(visitor);
  await ensureToken(server);
  for (const connection of connectionsOf(server)) if (connection.path === CHANGES_PATH) connection.close();
  return new SiteSocket(server, LOBBY_PATH).visit(visitor);
}
