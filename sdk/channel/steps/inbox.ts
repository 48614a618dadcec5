import type { Closings } from "./closings";
import type { Invitations } from "./invitations";
import type { Handshake } from "./handshake";
import type { Messenger } from "../messenger";
import type { Proposals } from "./proposals";
import type { Requests } from "./requests";
import type { Participant, Verdict } from "../participant";
import { ThreadBreaks } from "../messages/threadBreaks";
import { parseMessage, type SignedMessage, type Message, type MessageOf } from "../messages/channelMessages";

/** The maximum number of unprocessed messages per peer. Further messages are dropped. */
const MAX_WAITING = 256;

/** The handlers of each type of message. */
export interface Handlers {
  readonly handshake: Handshake;
  readonly proposals: Proposals;
  readonly requests: Requests;
  readonly invitations: Invitations;
  readonly closings: Closings;
}

/** Processes messages from peers one at a time. Each message is either applied or rejected with an error code. */
export class Inbox {
  private readonly waiting = new Map<number, number>();
  private readonly breaks = new ThreadBreaks();

  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly handlers: Handlers,
  ) {}

  /** Queues an unvalidated JSON value that was received from a peer. */
  receive(peer: number, body: unknown): void {
    const waiting = this.waiting.get(peer) ?? 0;
    if (waiting >= MAX_WAITING) return;
    this.waiting.set(peer, waiting + 1);
    const read = this.participant.enqueue(() => this.breaks.after(() => this.read(peer, body)));
    read.catch(() => undefined).finally(() => this.waiting.set(peer, (this.waiting.get(peer) as number) - 1));
  }

  /** Queues a message again that could not be processed earlier because it arrived out of order. */
  readAgain(peer: number, message: Message): void {
    const read = this.participant.enqueue(() => this.breaks.after(() => this.respond(peer, message)));
    read.catch(() => undefined);
  }

  private async read(peer: number, body: unknown): Promise<void> {
    const message = parseMessage(body);
    if (message === undefined) return this.messenger.reject(peer, "", 0n, "GARBAGE");
    await this.respond(peer, message);
  }

  private async respond(peer: number, message: Message): Promise<void> {
    const code = await this.handle(peer, message);
    if (code !== undefined) await this.messenger.reject(peer, message.type, this.versionOf(message), code);
    this.participant.changed.notify();
  }

  private versionOf(message: Message): bigint {
    if (message.type === "propose") return message.state.version;
    return "version" in message ? message.version : this.participant.state.version;
  }

  private async handle(peer: number, message: Message): Promise<Verdict> {
    const { handshake, proposals, closings } = this.handlers;
    switch (message.type) {
      case "hello":
        return handshake.onHello(peer, message);
      case "propose":
        return proposals.onPropose(peer, message);
      case "signed":
        return proposals.onSigned(peer, message);
      case "close":
        return closings.onClose(peer, message);
      case "refuse":
        return this.onReject(peer, message);
      default:
        if (!this.participant.checks.isSender(peer, message)) return "BAD_SIGNATURE";
        return this.handleSigned(peer, message);
    }
  }

  private async handleSigned(peer: number, message: Exclude<SignedMessage, { type: "refuse" }>): Promise<Verdict> {
    const { requests, invitations } = this.handlers;
    switch (message.type) {
      case "request":
        return requests.onRequest(peer, message);
      case "invite":
        return invitations.onInvite(peer, message);
      case "accept":
        return invitations.onAccept(peer, message);
      case "decline":
        await invitations.onDecline(peer, message);
        return undefined;
    }
  }

  private async onReject(peer: number, rejected: MessageOf<"refuse">): Promise<undefined> {
    const { of, version, code } = rejected;
    const { proposals, requests, invitations } = this.handlers;
    this.participant.emit({ kind: "rejected", by: peer, code, of });
    // A rejection takes effect only if the peer has signed it.
    if (rejected.signature === null || !this.participant.checks.isSender(peer, rejected)) return;
    if (of === "propose") proposals.onRejection(version, code);
    if (of === "invite") await invitations.onRejection(version, code);
    if (of === "request") await requests.onRejection(peer, version, code);
  }
}
