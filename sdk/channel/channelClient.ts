import { channelId, type ChannelState, type SignedClose, type SignedState } from "../../protocol/game/channel";
import { SdkError } from "../errors";
import type { ChannelOptions } from "./channelOptions";
import type { ChannelPhase } from "./channelStatus";
import { Closings } from "./steps/closings";
import type { DisputedClient } from "./disputes/dispute";
import { EarlyMessages } from "./messages/earlyMessages";
import { guardChannel } from "./disputes/guard";
import { Inbox } from "./steps/inbox";
import { Invitations } from "./steps/invitations";
import { Handshake } from "./steps/handshake";
import { LocalSteps } from "./steps/localSteps";
import { Messenger } from "./messenger";
import { Proposals } from "./steps/proposals";
import { decodeRecord, firstRecord, type ChannelRecord } from "./record";
import { Requests } from "./steps/requests";
import { Participant } from "./participant";
import { Signing } from "./steps/signing";
import type { RoundTerms } from "./step";

const REPEAT_MS = 5_000;

/**
 * Runs one participant's side of a state channel.
 *
 * After all participants have deposited through `ChannelContract`, they play any number of rounds off chain. Each round
 * consists of `begin`, a `play` for every move, and `settle`. `close` then pays out the final balances. Meanwhile, a
 * background task called the guard watches the chain and responds if a peer submits an outdated state.
 *
 * The client handles calls and peer messages one at a time. It stores each signature before sending it, and never signs
 * two different states with the same version. Never use the same key for a channel in two clients at once.
 *
 * @example
 * ```ts
 * const client = await ChannelClient.open(options);
 * await contract.deposit(wallet, client.me);
 * await client.begin({ stake, setup: "0x" });
 * await client.play("0x04"); // Repeat on each of your turns until the game is over.
 * await client.settle();
 * await client.close();
 * await client.leaveChannel();
 * ```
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

  /**
   * Creates a client, joins the peer links, and starts the guard. It resumes from the stored channel state if there is
   * one, and otherwise starts at version 0. This does not pay the deposit.
   *
   * @throws `NOT_A_PARTICIPANT` if `options.key` is not a participant's signer, or `STORE_CORRUPT` if the stored
   *   channel state cannot be read.
   */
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

  /** The channel's ID. See `channelId`. */
  get id(): string {
    return this.participant.checks.id;
  }

  /** This participant's player number, which is its index in `Channel.participants`. */
  get me(): number {
    return this.participant.me;
  }

  /** The latest state that all participants have signed, together with their signatures. */
  get agreed(): SignedState {
    return this.participant.record.agreed;
  }

  /** The latest state that all participants have signed, without the signatures. */
  get state(): ChannelState {
    return this.participant.state;
  }

  /** The recent states that this participant, or all participants, have signed. A dispute may be about any of them. */
  get known(): readonly ChannelState[] {
    return this.participant.known;
  }

  /** True once this participant has signed to close or the channel is in dispute. The client signs no more states. */
  get isEnding(): boolean {
    return this.participant.isEnding;
  }

  /** The final balances with every participant's signature to close, or `undefined` while a signature is missing. */
  get signedClose(): SignedClose | undefined {
    return this.closings.signed;
  }

  /**
   * True while the guard has to keep running, because at least one of its RPC endpoints has not reported the channel as
   * closed or cancelled. It is always false for a client without a guard.
   */
  get needsGuard(): boolean {
    return this.participant.phase.needsGuard;
  }

  /**
   * Waits until the client can sign states. Every peer must first send its stored channel state, which reveals whether
   * this client was restored from an old backup. The guard must also see that the channel is open on chain.
   *
   * This also resolves if the channel will never be open again, so check `isEnding` afterwards.
   *
   * @throws `PEER_TIMEOUT` if `signal` is aborted first.
   */
  async ready(signal?: AbortSignal): Promise<void> {
    const { participant } = this;
    await participant.changed.until(() => participant.isReady || participant.endingVerdict === "STOPPED", signal);
  }

  /**
   * Makes a move, and resolves when all participants have signed the resulting state.
   *
   * If you abort `signal`, the client cancels the move and throws `PEER_TIMEOUT`. A state that you already signed can
   * still take effect. In that case, the error's `context.isSigned` is true.
   *
   * @param move The move in the game's own encoding, as 0x-prefixed hex.
   * @throws `NO_ROUND` between rounds, `NOT_YOUR_TURN` or `ILLEGAL_MOVE` if the move is not allowed, and `CLOSING` or
   *   `STOPPED` if the channel is ending. If a peer rejects the move, the error has that peer's code.
   */
  async play(move: string, signal?: AbortSignal): Promise<void> {
    await this.steps.take({ kind: "move", player: this.me, move: move.toLowerCase() }, signal);
  }

  /**
   * Invites the other participants to a round with a wager (`stake`) and game options (`setup`, in hex). Resolves when
   * all of them have accepted and signed the round's first state.
   *
   * @throws `TERMS_DECLINED` if a participant declines, `ROUND_RUNS` if a round is in progress, `STAKE_TOO_HIGH` if a
   *   balance is below the wager, or `BAD_SETUP` if the setup is invalid.
   * @throws `PEER_TIMEOUT` if `signal` is aborted. See `play` for what happens to a state that you already signed.
   */
  async begin({ stake, setup }: RoundTerms, signal?: AbortSignal): Promise<void> {
    await this.steps.take({ kind: "begin", stake, setup: setup.toLowerCase() }, signal);
  }

  /**
   * Applies the outcome of a finished round to the channel's balances, and resolves when all participants have signed
   * them. No funds move on chain until the channel is closed.
   *
   * @throws `NO_ROUND` between rounds, or `NOT_OVER` if the game has not ended.
   * @throws `PEER_TIMEOUT` if `signal` is aborted. See `play` for what happens to a state that you already signed.
   */
  async settle(signal?: AbortSignal): Promise<void> {
    await this.steps.take({ kind: "settle" }, signal);
  }

  /**
   * Closes the channel cooperatively with the current balances. After signing to close, the client signs nothing else.
   *
   * The guard submits the signatures, and the call resolves when the channel is closed on chain. Until then, a peer can
   * still start a dispute, so read the actual amounts from `ChannelContract.payouts`. Without a guard, the call
   * resolves as soon as all participants have signed, and you must submit `signedClose` yourself.
   *
   * @throws `NOT_CLOSABLE` if a round is in progress, or `STOPPED` if the channel is in dispute or has ended.
   * @throws `PEER_TIMEOUT` if `signal` is aborted before this participant has signed. After that, aborting throws
   *   `NOT_CLOSED`, or `PEER_TIMEOUT` with `context.isSigned` if there is no guard.
   */
  async close(signal?: AbortSignal): Promise<void> {
    const { participant } = this;
    const isFree = (): boolean => participant.isEnding || (participant.isReady && participant.record.pending === null);
    while (!(await participant.enqueue(() => this.closings.sign()))) await participant.changed.until(isFree, signal);
    if (participant.options.guard !== undefined) return this.closedOnChain(signal);
    await participant.changed.until(() => this.signedClose !== undefined, signal, { isSigned: true });
  }

  /** Permanently stops signing states, without waiting for any peer. `Dispute.challenge` calls this. */
  async stop(): Promise<void> {
    await this.participant.update({ stopped: true });
  }

  /**
   * Records the channel's on-chain phase as reported by one RPC endpoint. The client signs only while the channel is
   * reported as open. `Dispute` calls this on every poll, so applications do not need to.
   *
   * @param endpoint An object that identifies the source of the report, normally its `ChannelContract`.
   */
  observe(endpoint: object, phase: ChannelPhase): void {
    const { isReady } = this.participant;
    this.participant.phase.note(endpoint, phase);
    this.participant.changed.notify();
    if (!isReady && this.participant.isReady) this.participant.enqueue(() => this.goOn()).catch(() => undefined);
  }

  /**
   * Exchanges stored channel states with every peer, to recover from lost messages. The client does this automatically
   * when a connection opens, and periodically while it waits for a peer.
   */
  sync(): void {
    for (const peer of this.participant.options.peers.keys()) this.handshake.greet(peer);
  }

  /**
   * Waits until the channel is closed or cancelled on chain, and then shuts the client down. This is the safe way to
   * stop a client. Without a guard, it does not wait.
   *
   * @throws `NOT_CLOSED` if `signal` is aborted first, in which case the guard keeps running, or if `abandon` is called
   *   first.
   */
  async leaveChannel(signal?: AbortSignal): Promise<void> {
    await this.closedOnChain(signal);
    await this.abandon();
  }

  /**
   * Shuts the client down immediately, including its guard. Resolves when all pending work is stored.
   *
   * If the channel is not closed yet, this puts your funds at risk, because nobody responds to a peer's challenge. Open
   * the client again within the challenge period, or use `leaveChannel` instead.
   */
  async abandon(): Promise<void> {
    this.left.abort();
    this.participant.changed.notify();
    await this.participant.drain();
  }

  /**
   * Resolves when the channel no longer needs its guard, because it is closed or cancelled on chain.
   * @throws `NOT_CLOSED` if `signal` is aborted or `abandon` is called first.
   */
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

  /** Starts the guard that watches the chain, and a timer that resends messages while the client waits for a peer. */
  private watch({ guard, repeatMs = REPEAT_MS, rules }: ChannelOptions): void {
    const { signal } = this.left;
    if (guard !== undefined) void guardChannel(this, rules, guard, signal);
    const timer = setInterval(() => {
      if (this.participant.isWaiting) this.sync();
    }, repeatMs);
    // In Node.js, waiting for an unresponsive peer must not keep the process alive. Browser timers are numbers.
    if (typeof timer === "object") (timer as { unref(): void }).unref();
    signal.addEventListener("abort", () => clearInterval(timer));
  }

  /** Resumes work that was waiting for a fully signed state or for the peers to send their stored channel states. */
  private async goOn(): Promise<void> {
    this.early.release();
    await this.invitations.beginIfAccepted();
    await this.requests.endIfTurnIsSet();
    await this.requests.proposeWaiting();
  }
}
