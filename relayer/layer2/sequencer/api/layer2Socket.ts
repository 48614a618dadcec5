import { hexlify } from "ethers";
import { HttpError } from "../../../../runtime/http/httpError";
import type { Change } from "../execution/draft";
import { addressKey } from "../execution/ownerIndex";
import { hashKey, type BatchStatus } from "../execution/receipts";
import { isSeat, type Source } from "../quotas/source";
import type { Sequencer } from "../sequencer";
import type { SequencerNotification } from "../sequencerOptions";
import type { JsonValue } from "./leafJson";
import type { SubmissionRate } from "./submissionRate";
import { moveJson, ownersOf, receiptJson, resultJson, sessionJson, tableJson } from "./apiJson";
import { clientMessage, type Topics } from "./requestMessages";
import { mayRead, outsideSeat, requireScope, tableIndexOf } from "./seatLane";
import { stateOf } from "./stateRoutes";
import type { SocketHandler } from "../../../../runtime/http/socketServer";

/** The maximum number of topics that one connection can subscribe to. */
const MAX_TOPICS = 4_000;

type PendingState = NonNullable<Sequencer["state"]>;

interface Client {
  readonly id: number;
  readonly source: Source;
  readonly topics: Set<string>;
  /** While a seat's submission is pending, the moves and the payout that its response will carry. */
  held?: JsonValue[] | undefined;
}

type Message = Readonly<Record<string, JsonValue>>;

/** Sends a text to clients of a `SocketServer`. */
export type SendText = (clients: readonly number[], text: string) => void;

export interface SocketDeps {
  readonly sequencer: Pick<Sequencer, "intake" | "state" | "progress" | "onNotification">;
  readonly rate: SubmissionRate;
  readonly send: SendText;
}

/** Indexes clients by the topics that they subscribe to, so that publishing an event involves only its subscribers. */
class Subscribers {
  private readonly clients = new Map<string, Set<Client>>();

  of(topic: string): ReadonlySet<Client> | undefined {
    return this.clients.get(topic);
  }

  add(topic: string, client: Client): void {
    this.clients.getOrInsert(topic, new Set()).add(client);
    client.topics.add(topic);
  }

  delete(topic: string, client: Client): void {
    const subscribed = this.clients.get(topic);
    if (subscribed?.delete(client) === true && subscribed.size === 0) this.clients.delete(topic);
    client.topics.delete(topic);
  }
}

const BATCHES = "batches";
const topicOf = {
  transaction: (hash: Uint8Array): string => `transaction ${hashKey(hash)}`,
  session: (index: number): string => `session ${index}`,
  owner: (owner: Uint8Array): string => `owner ${addressKey(owner)}`,
};

/** Returns the topics of a request, except for `batches`. */
const countedTopics = ({ transactions, sessions, owners }: Topics): readonly string[] => [
  ...transactions.map(topicOf.transaction),
  ...sessions.map(topicOf.session),
  ...owners.map(topicOf.owner),
];

/** Returns the number of a client's subscriptions that count toward `MAX_TOPICS`. The `batches` topic is exempt. */
const topicsOf = ({ topics }: Client): number => topics.size - Number(topics.has(BATCHES));

/** Serves layer 2 to the clients of a `SocketServer`: submissions and subscriptions. */
export class Layer2Socket implements SocketHandler {
  private readonly clients = new Map<number, Client>();
  private readonly subscribers = new Subscribers();
  private readonly statusOf: (batch: bigint) => BatchStatus;
  /** The batch progress that was last sent to subscribers. */
  private shown: Numbers;
  /** Resolves when all queued messages have been sent or dropped. */
  private sent: Promise<void> = Promise.resolve();

  constructor(private readonly deps: SocketDeps) {
    const { progress } = deps.sequencer;
    this.statusOf = progress.statusOf.bind(progress);
    this.shown = { ...progress };
    deps.sequencer.onNotification((notification) => this.tell(notification));
  }

  async received(id: number, source: Source, text: string): Promise<void> {
    const client = this.clients.get(id) ?? { id, source, topics: new Set() };
    this.clients.set(id, client);
    // Do not await the response, so that the client's next submission need not wait for this one's receipts.
    const responded = this.respond(client, text).then((response) => {
      if (response === undefined) return;
      const events = client.held ?? [];
      client.held = undefined;
      this.deps.send([id], JSON.stringify(events.length === 0 ? response : { events, ...response }));
    });
    const { state } = this.deps.sequencer;
    if (state !== undefined && (!isSeat(source.id) || mayRead(state, source.id))) return;
    // Close the connection, so that the client looks for the leader, or so that the tokens of past games cannot occupy
    // the seat lane.
    await responded;
    throw new Error("this process does not serve the client");
  }

  closed(id: number): void {
    const client = this.clients.get(id);
    if (client === undefined) return;
    this.clients.delete(id);
    for (const topic of client.topics) this.subscribers.delete(topic, client);
  }

  /** Sends the events from a sequencer notification to their subscribers. */
  private tell({ receipts, changes }: SequencerNotification): void {
    const { state, progress } = this.deps.sequencer;
    for (const receipt of receipts) {
      this.send(topicOf.transaction(receipt.hash), () => ({
        event: "receipt",
        receipt: receiptJson(receipt, this.statusOf),
      }));
    }
    if (state !== undefined) this.tellChanges(state, changes, receipts.length > 0);
    for (const batch of progressEvents(this.shown, progress)) this.send(BATCHES, () => batch);
    this.shown = { ...progress };
  }

  /** @param areLogged True if the changes are known to be in the log. */
  private tellChanges(state: PendingState, changes: readonly Change[], areLogged: boolean): void {
    const ofSessions = changes.filter(({ before, after }) => before?.kind === "Session" || after?.kind === "Session");
    const sessions = Map.groupBy(ofSessions, ({ index }) => index);
    for (const [index, own] of sessions) this.tellSession(state, index, areLogged ? own : []);
    for (const { owner, leaves } of ownersOf(state, changes)) {
      const event = (): Message => ({
        event: "owner",
        owner: hexlify(owner),
        leaves: [...leaves].sort((a, b) => a - b),
      });
      this.send(topicOf.owner(owner), event, state);
    }
  }

  /**
   * Sends a session to its subscribers. Seats get only the fields that moves have changed, as those were logged, so the
   * event does not wait for the transactions that were executed later.
   */
  private tellSession(state: PendingState, index: number, logged: readonly Change[]): void {
    this.endPastSeats(state, index);
    const clients = [...(this.subscribers.of(topicOf.session(index)) ?? [])];
    const seats = clients.filter(({ source }) => isSeat(source.id));
    const others = clients.filter(({ source }) => !isSeat(source.id));
    if (seats.length > 0) {
      const move = moveJson(state, index, logged);
      if (move !== undefined) void this.enqueue(seats, { event: "move", index, move }, undefined);
      else void this.enqueue(seats, { event: "session", index, ...tableJson(state, index) }, state);
    }
    if (others.length > 0) {
      void this.enqueue(others, { event: "session", index, session: sessionJson(state, index) ?? null }, state);
    }
  }

  /** Ends the subscriptions of seat tokens that are no longer valid for a leaf, and notifies their clients. */
  private endPastSeats(state: PendingState, index: number): void {
    for (const client of this.subscribers.of(topicOf.session(index)) ?? []) {
      if (!isSeat(client.source.id) || mayRead(state, client.source.id)) continue;
      this.subscribers.delete(topicOf.session(index), client);
      void this.enqueue([client], { event: "session", index, session: null }, state);
    }
  }

  /** Encodes an event once, and only if somebody subscribed to it. */
  private send(topic: string, event: () => Message, state?: PendingState): void {
    const subscribed = this.subscribers.of(topic);
    if (subscribed !== undefined) void this.enqueue([...subscribed], event(), state);
  }

  /**
   * Sends a message after those queued before it.
   * @param state The state that the message was just read from. The message waits until that state is durable. If the
   * sequencer stops serving first, the message is dropped and the result rejects, which the caller may ignore.
   */
  private enqueue(clients: readonly Client[], message: Message, state: PendingState | undefined): Promise<void> {
    const before = this.sent;
    const sending = Promise.all([before, state?.durable()]).then(() => this.deliver(clients, message));
    this.sent = sending.catch(() => before);
    return sending;
  }

  /** Sends a message now. A seat that is waiting for a receipt gets a move or the payout in the same frame as that. */
  private deliver(clients: readonly Client[], message: Message): void {
    const canWait = message.event === "move" || (message.event === "session" && "finished" in message);
    const receivers: number[] = [];
    for (const { id, held } of clients) {
      if (canWait && held !== undefined) held.push(message);
      else receivers.push(id);
    }
    if (receivers.length > 0) this.deps.send(receivers, JSON.stringify(message));
  }

  /** Returns the response to a message, or undefined if it has already been sent in order with the events. */
  private async respond(client: Client, text: string): Promise<Message | undefined> {
    let id: string | number | null = null;
    try {
      const { sequencer, rate } = this.deps;
      const paid = rate.requireText(client.source, text);
      const given = JSON.parse(text) as { readonly id?: unknown };
      if (typeof given?.id === "string" || typeof given?.id === "number") id = given.id;
      const message = clientMessage.parse(given);
      const state = stateOf(sequencer);
      if ("submit" in message) {
        requireScope(sequencer.state, client.source.id, message.submit);
        rate.require(client.source, message.submit.length - paid);
        if (isSeat(client.source.id)) client.held ??= [];
        const results = await sequencer.intake.submit(client.source.address, message.submit, client.source.id);
        // The events that the transactions caused precede the response.
        await this.sent;
        return { id, results: results.map((result) => resultJson(result, this.statusOf)) };
      }
      if ("ping" in message) return { id };
      if ("unsubscribe" in message) this.change(client, message.unsubscribe, "delete");
      else if (isSeat(client.source.id)) {
        await this.enqueue([client], { id, ...this.subscribeSeat(client, message.subscribe) }, state);
        return undefined;
      } else this.subscribe(client, message.subscribe);
      return { id, subscribed: topicsOf(client) };
    } catch (error) {
      if (error instanceof HttpError) return { id, error: error.code, message: error.message };
      return {
        id,
        error: "BAD_REQUEST",
        message: "Expected a JSON message as documented in the specification of the sequencer's WebSocket API",
      };
    }
  }

  /** Subscribes a seat to its own table. The response has the session or its result, which saves an HTTP request. */
  private subscribeSeat(client: Client, topics: Topics): Record<string, JsonValue> {
    const { state } = this.deps.sequencer;
    const index = tableIndexOf(client.source.id);
    requireScope(state, client.source.id);
    const { transactions, owners, batches, sessions } = topics;
    if (batches || transactions.length + owners.length > 0 || sessions.some((each) => each !== index)) {
      throw outsideSeat();
    }
    this.change(client, topics, "add");
    return { subscribed: topicsOf(client), ...tableJson(state as PendingState, index) };
  }

  private subscribe(client: Client, topics: Topics): void {
    const added = new Set(countedTopics(topics).filter((topic) => !client.topics.has(topic)));
    if (topicsOf(client) + added.size <= MAX_TOPICS) return this.change(client, topics, "add");
    throw new HttpError(
      429,
      "TOO_MANY_TOPICS",
      `The subscription was rejected because a connection can have at most ${MAX_TOPICS} topics.`,
    );
  }

  private change(client: Client, topics: Topics, way: "add" | "delete"): void {
    for (const topic of countedTopics(topics)) this.subscribers[way](topic, client);
    if (topics.batches) this.subscribers[way](BATCHES, client);
  }
}

const STATUSES = [
  ["sealed", "included"],
  ["posted", "posted"],
  ["certified", "certified"],
  ["final", "final"],
] as const;

type Numbers = { readonly [Name in (typeof STATUSES)[number][0]]: bigint };

/**
 * Returns the events for the changes in batch progress. An event's status also applies to all earlier batches, except
 * for `rolledBack`, which applies to all later ones.
 */
function progressEvents(before: Numbers, after: Numbers): readonly Message[] {
  const batchEvent = (number: bigint, status: string): Message => ({
    event: "batch",
    number: number.toString(),
    status,
  });
  const found = STATUSES.flatMap(([name, status]) =>
    after[name] > before[name] ? [batchEvent(after[name], status)] : [],
  );
  return after.posted < before.posted ? [...found, batchEvent(after.posted + 1n, "rolledBack")] : found;
}
