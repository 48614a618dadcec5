import { MAX_TOPICS, RESULT_TOPIC, type Change } from "../../protocol/api/siteNetwork";
import { ReconnectingSocket, type SocketOptions } from "../transport/reconnectingSocket";

/** The time without a message after which the connection is considered dead. The server sends one within 50 seconds. */
const IDLE_TIMEOUT_MS = 60_000;

export interface ChangeOptions extends Pick<SocketOptions, "connect" | "prepare" | "backoff"> {
  /** Returns the wanted topics. If there are too many, the last ones are subscribed. */
  topics(): readonly string[];
  /** Called when a connection is open. Changes before that are not reported. */
  onOpen(): void;
  onDrop(): void;
  /** Called with the changed topics of one message, each with the session or result that came with it. */
  onChanges(changes: ReadonlyMap<string, unknown>): void;
  /** Called with a message that is not a list of changes. */
  onOther?(message: unknown): void;
}

/** The client of a site's change protocol, which subscribes to topics and is told when their data may have changed. */
export class ChangeSocket {
  readonly socket: ReconnectingSocket;
  private subscribed: readonly string[] = [];

  constructor(private readonly options: ChangeOptions) {
    this.socket = new ReconnectingSocket({
      ...options,
      handshakeMs: () => IDLE_TIMEOUT_MS,
      onOpen: () => {
        this.socket.confirm(options.backoff.maxMs);
        this.subscribed = [];
        // The server pauses after a list of topics, so what `onOpen` sends goes first.
        options.onOpen();
        this.update();
      },
      onMessage: (data) => this.receive(String(data)),
    });
  }

  /** Sends the list of topics if it has changed. A result is reported only once, so its topic need not be removed. */
  update(): void {
    const topics = [...new Set(this.options.topics())].slice(-MAX_TOPICS);
    const isAdded = topics.some((topic) => !this.subscribed.includes(topic));
    const isRemoved = this.subscribed.some((topic) => !topics.includes(topic) && !topic.startsWith(RESULT_TOPIC));
    if ((isAdded || isRemoved) && this.socket.send(JSON.stringify(topics))) this.subscribed = topics;
  }

  /** Ignores malformed messages. An exception here would terminate a Node.js program in the middle of a game. */
  private receive(text: string): void {
    this.socket.setDeadline(IDLE_TIMEOUT_MS);
    let message: unknown;
    try {
      message = JSON.parse(text);
    } catch {
      return;
    }
    if (!Array.isArray(message)) return this.options.onOther?.(message);
    const changes = new Map<string, unknown>();
    for (const change of message as readonly Change[]) {
      const [topic, pushed] = Array.isArray(change) ? change : [change];
      if (typeof topic === "string") changes.set(topic, pushed);
    }
    this.options.onChanges(changes);
  }
}
