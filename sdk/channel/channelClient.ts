import { channelId, type ChannelState, type SignedClose, type SignedState } from "../../protocol/game/channel";
import { SdkError } from "../errors";
import type { ChannelOptions } from "./channelOptions";
import type { ChannelPhase } from "./channelStatus";
import { Closings } from "./steps/closings";
import type { DisputedClient } from "./disputes/dispute";
import { EarlyMessages } from "./messages/earlyMessages";
import { guardChannel } from "./disputes/guard";
import { Inbox } from "./messages/inbox";
import { Invitations } from "./steps/invitations";
import { Handshake } from "./messages/handshake";
import { LocalSteps } from "./steps/localSteps";
import { Messenger } from "./messages/messenger";
import { Proposals } from "./steps/proposals";
import { decodeRecord, firstRecord, type ChannelRecord } from "./record";
import { Requests } from "./steps/requests";
import { Participant } from "./participant";
import { Signing } from "./steps/signing";
import type { RoundTerms } from "./steps/step";

const REPEAT_MS = 5_000;

/**
 * Takes part in a channel for one participant. It handles commands and messages one at a time, stores each signature
 * before it sends it, and never signs two states of one version. Invariants and decisions: sdk/DESIGN.md.
 */
export class ChannelClient implements DisputedClient {
  private readonly participant: Participant;
  private readonly early: EarlyMessages;
  private readonly requests: Requests;
  private readonly invitations: Invitations;
  private readonly closings: Closings;
  private readonly handshake: Handshake;
  private readonly steps: LocalSteps;
  private readonly inbox: Inbox;
  private readonly left = new AbortController();

  private constructor(options: ChannelOptions, record: ChannelRecord) {
    const participant = new Participant(options, record);
    const messenger = new Messenger(participant);
    const early = new EarlyMessages((peer, message) => this.inbox.readAgain(peer, message));
    const goOn = (): Promise<void> => this.goOn();
    const signing = new Signing(participant, messenger, goOn);
    const proposals = new Proposals(participant, messenger, early, signing);
    this.participant = participant;
    this.early = early;
    this.requests = new Requests(participant, messenger, early, signing);
    this.invitations = new Invitations(participant, messenger, early, signing);
    this.closings = new Closings(participant, messenger, early);
    this.handshake = new Handshake(participant, messenger, signing, proposals, this.closings, this.invitations, goOn);
    this.steps = new LocalSteps(participant, signing, this.requests, this.invitations);
    const { handshake, requests, invitations, closings } = this;
    this.inbox = new Inbox(participant, messenger, { handshake, proposals, requests, invitations, closings });
  }

  /** Resumes from the stored record, or starts with the deposits. Throws NOT_A_PARTICIPANT or STORE_CORRUPT. */
  static async open(options: ChannelOptions): Promise<ChannelClient> {
    const { channel, venue, store, key, peers } = options;
    const stored = await store.load(channelId(channel, venue));
    const record = stored === undefined ? firstRecord(channel, venue) : decodeRecord(stored);
    const client = new ChannelClient(options, record);
    if (client.me < 0) throw new SdkError("NOT_A_PARTICIPANT", { context: { key: key.address } });
    client.connect(peers);
    client.watch(options);
    return client;
  }

  get id(): string {
    return this.participant.checks.id;
  }

  /** This participant's number. */
  get me(): number {
    return this.participant.me;
  }

  /** The newest state signed by all. */
  get agreed(): SignedState {
    return this.participant.record.agreed;
  }

  get state(): ChannelState {
    return this.participant.state;
  }

  /** The newest states that this participant has signed, or that all have: one of them may be in dispute. */
  get known(): readonly ChannelState[] {
    return this.participant.known;
  }

  /** True once this participant has signed to close, or the channel is in dispute: it signs no more states. */
  get isEnding(): boolean {
    return this.participant.isEnding;
  }

  /** The final balances with all signatures; undefined while one is missing. */
  get signedClose(): SignedClose | undefined {
    return this.closings.signed;
  }

  /** True while there is a guard, and one of its endpoints has not said that the channel is closed or cancelled. */
  get needsGuard(): boolean {
    return this.participant.phase.needsGuard;
  }

  /**
   * Resolves once every peer has sent its record, which detects a restored old backup, and the guard has seen that the
   * channel is open on chain, or will not be again. Until then nothing is signed.
   */
  async ready(signal?: AbortSignal): Promise<void> {
    const { participant } = this;
    await participant.changed.until(() => participant.isReady || participant.endingVerdict === "STOPPED", signal);
  }

  /**
   * Plays a move; resolves when all have signed the resulting state. If the signal is aborted, it rejects with
   * PEER_SILENT: the move is called off, unless the context has `isSigned`. The same holds for `begin` and `settle`.
   */
  async play(move: string, signal?: AbortSignal): Promise<void> {
    await this.steps.take({ kind: "move", player: this.me, move: move.toLowerCase() }, signal);
  }

  /** Invites all to a round; resolves when it has begun. Rejects with TERMS_DECLINED if one declines. */
  async begin({ stake, setup }: RoundTerms, signal?: AbortSignal): Promise<void> {
    await this.steps.take({ kind: "begin", stake, setup: setup.toLowerCase() }, signal);
  }

  /** Pays out a finished round; resolves when all have signed the new balances. */
  async settle(signal?: AbortSignal): Promise<void> {
    await this.steps.take({ kind: "settle" }, signal);
  }

  /**
   * Signs to close with the agreed balances; nothing else is signed afterwards. Only between rounds. The guard submits
   * the closing, and the call resolves when the chain has closed the channel; `ChannelContract.payouts` says with which
   * balances. If the signal is aborted, it rejects with PEER_SILENT before the own signature, and with NOT_CLOSED after
   * it. Without a guard it resolves, and `signedClose` is set, when all have signed.
   */
  async close(signal?: AbortSignal): Promise<void> {
    const { participant } = this;
    const isFree = (): boolean => participant.isEnding || (participant.isReady && participant.record.pending === null);
    while (!(await participant.enqueue(() => this.closings.sign()))) await participant.changed.until(isFree, signal);
    if (participant.options.guard !== undefined) return this.closedOnChain(signal);
    await participant.changed.until(() => this.signedClose !== undefined, signal, { isSigned: true });
  }

  /** Stops signing for good because of a dispute on chain. Waits for no message of a peer. */
  async stop(): Promise<void> {
    await this.participant.update({ stopped: true });
  }

  /** Notes the phase that an endpoint of the chain tells: only while the channel is open, anything is signed. */
  observe(endpoint: object, phase: ChannelPhase): void {
    const { isReady } = this.participant;
    this.participant.phase.note(endpoint, phase);
    this.participant.changed.notify();
    if (!isReady && this.participant.isReady) this.participant.enqueue(() => this.goOn()).catch(() => undefined);
  }

  /** Exchanges records with every peer, as when a connection opens. */
  sync(): void {
    for (const peer of this.participant.options.peers.keys()) this.handshake.greet(peer);
  }

  /**
   * Waits until the chain has closed or cancelled the channel, and then ends the client as `abandon` does; without a
   * guard, at once. If the signal is aborted first, it rejects with NOT_CLOSED, and the guard goes on.
   */
  async leaveChannel(signal?: AbortSignal): Promise<void> {
    await this.closedOnChain(signal);
    await this.abandon();
  }

  /**
   * Stops the guard now and takes no more messages; resolves when all pending work is stored. Unless the channel is
   * opened again within its challenge time, a peer can take what is at stake.
   */
  async abandon(): Promise<void> {
    this.left.abort();
    this.participant.changed.notify();
    await this.participant.drain();
  }

  /** Resolves when no guard is needed any more. Throws NOT_CLOSED if the signal or `abandon` comes first. */
  private async closedOnChain(signal: AbortSignal | undefined): Promise<void> {
    const isOver = (): boolean => !this.needsGuard || this.left.signal.aborted;
    await this.participant.changed.until(isOver, signal).catch(() => undefined);
    if (this.needsGuard) throw new SdkError("NOT_CLOSED", { cause: signal?.reason });
  }

  private connect(peers: ChannelOptions["peers"]): void {
    for (const [peer, link] of peers) {
      const leave = link.join(this.id, {
        receive: (body) => this.inbox.receive(peer, body),
        opened: () => this.handshake.greet(peer),
      });
      this.left.signal.addEventListener("abort", leave);
    }
  }

  /** Starts the guard, and the repetition of lost messages. */
  private watch({ guard, repeatMs = REPEAT_MS, rules }: ChannelOptions): void {
    const { signal } = this.left;
    if (guard !== undefined) void guardChannel(this, rules, guard, signal);
    const timer = setInterval(() => {
      if (this.participant.isWaiting) this.sync();
    }, repeatMs);
    // In Node, a silent peer alone keeps no process alive. Browsers return a number.
    if (typeof timer === "object") timer.unref();
    signal.addEventListener("abort", () => clearInterval(timer));
  }

  /** Resumes work that waited for a fully signed state or for the peers' records. */
  private async goOn(): Promise<void> {
    this.early.release();
    await this.invitations.beginIfAccepted();
    await this.requests.endIfTurnIsSet();
    await this.requests.proposeWaiting();
  }
}
