import { LOBBY_PATH, type FromLobby, type ToLobby } from "../../protocol/api/lobby";
import { CHANGES_PATH, MAX_TOPICS } from "../../protocol/api/siteNetwork";
import { ChangeSocket } from "./changeSocket";
import { ensureToken } from "./clientToken";
import { socketAt, type Server } from "./server";

const BACKOFF = { firstMs: 1_000, maxMs: 8_000 };
/** How long an unused connection stays open, so that it lasts from matchmaking to the game, and on to the next one. */
const LINGER_MS = 2_000;

/** A receiver of a site's change notifications. */
export interface Subscriber {
  /** The largest number of topics that `topics` returns. */
  readonly maxTopics: number;
  topics(): readonly string[];
  /** Called whenever a connection is open. Changes before that are not reported. */
  onOpen(): void;
  /** Called whenever a connection has ended. The subscription continues on the next one. */
  onDrop(): void;
  /** Called for each change on the connection, which includes the topics of other subscribers. */
  onChange(topic: string, pushed?: unknown): void;
}

export interface Subscription {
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
 * it looks for a table, and then replaces that connection with one to `LOBBY_PATH`, which serves both. A visit ends with
 * its connection, and the subscribers then reconnect to `CHANGES_PATH`.
 */
class SiteSocket {
  path: string = CHANGES_PATH;
  visitor: Visitor | undefined;
  private readonly subscribers = new Set<Subscriber>();
  private readonly changes = new ChangeSocket({
    backoff: BACKOFF,
    connect: () => socketAt(this.server, this.path),
    topics: () => [...this.subscribers].flatMap((subscriber) => subscriber.topics()),
    onOpen: () => {
      if (this.visitor !== undefined) this.send({ type: "hello" });
      for (const subscriber of [...this.subscribers]) subscriber.onOpen();
    },
    onDrop: () => this.dropped(),
    onChanges: (changes) => {
      for (const [topic, pushed] of changes) {
        for (const subscriber of [...this.subscribers]) subscriber.onChange(topic, pushed);
      }
    },
    onOther: (message) => this.receive(message as FromLobby | null),
  });
  /** The challenge for the next ticket, which the lobby sends when a game begins. */
  private challenge: string | undefined;
  private lingerTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly server: Server) {}

  /** Connects to a path, in place of the current connection. */
  open(path: string): this {
    this.path = path;
    this.changes.socket.open();
    connections.set(this.server, (connections.get(this.server) ?? new Set<SiteSocket>()).add(this));
    for (const subscriber of [...this.subscribers]) subscriber.onDrop();
    return this;
  }

  hasRoomFor({ maxTopics }: Subscriber): boolean {
    return [...this.subscribers].reduce((sum, other) => sum + other.maxTopics, maxTopics) <= MAX_TOPICS;
  }

  subscribe(subscriber: Subscriber): Subscription {
    const { changes } = this;
    clearTimeout(this.lingerTimer);
    this.subscribers.add(subscriber);
    changes.update();
    if (changes.socket.isOpen) subscriber.onOpen();
    const end = (): void => {
      if (!this.subscribers.delete(subscriber)) return;
      changes.update();
      this.lingerIfUnused();
    };
    return { end, update: () => changes.update() };
  }

  visit(visitor: Visitor): LobbyVisit {
    clearTimeout(this.lingerTimer);
    this.visitor = visitor;
    const { challenge } = this;
    this.challenge = undefined;
    if (challenge === undefined) this.send({ type: "hello" });
    // The visitor can respond only after this method has returned.
    else setTimeout(() => visitor.onMessage({ type: "challenge", challenge }));
    // Once the visit has ended, the next connection may belong to another visitor.
    const send = (message: ToLobby): void => {
      if (this.visitor === visitor) this.send(message);
    };
    const end = (hasBegun: boolean): void => {
      if (this.visitor !== visitor) return;
      this.visitor = undefined;
      if (hasBegun) this.lingerIfUnused();
      else this.changes.socket.drop();
    };
    return { send, end };
  }

  private dropped(): void {
    const { visitor } = this;
    this.path = CHANGES_PATH;
    this.visitor = undefined;
    this.challenge = undefined;
    if (this.subscribers.size === 0) this.close();
    visitor?.onClose();
    for (const subscriber of [...this.subscribers]) subscriber.onDrop();
  }

  private close(): void {
    connections.get(this.server)?.delete(this);
    clearTimeout(this.lingerTimer);
    this.changes.socket.close();
  }

  private lingerIfUnused(): void {
    if (this.visitor !== undefined || this.subscribers.size > 0) return;
    this.lingerTimer = setTimeout(() => this.close(), LINGER_MS);
  }

  private send(message: ToLobby): void {
    this.changes.socket.send(JSON.stringify(message));
  }

  private receive(message: FromLobby | null): void {
    if (message?.type === "begun") this.challenge = message.challenge;
    this.visitor?.onMessage(message as FromLobby);
  }
}

const connectionsOf = (server: Server): readonly SiteSocket[] => [...(connections.get(server) ?? [])];

/** Subscribes to a site's change notifications until the subscription is ended. */
export function subscribe(server: Server, subscriber: Subscriber): Subscription {
  const shared = connectionsOf(server).find((connection) => connection.hasRoomFor(subscriber));
  return (shared ?? new SiteSocket(server).open(CHANGES_PATH)).subscribe(subscriber);
}

/** Greets a site's lobby, which responds with a challenge. It reuses the connection of an earlier visit if possible. */
export async function visitLobby(server: Server, visitor: Visitor): Promise<LobbyVisit> {
  const unused = connectionsOf(server).find((each) => each.path === LOBBY_PATH && each.visitor === undefined);
  if (unused !== undefined) return unused.visit(visitor);
  await ensureToken(server);
  const replaced = connectionsOf(server).find((each) => each.path === CHANGES_PATH);
  return (replaced ?? new SiteSocket(server)).open(LOBBY_PATH).visit(visitor);
}
