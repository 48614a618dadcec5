import type { ChannelState } from "../../protocol/game/channel";
import { SdkError, type SdkErrorCode } from "../errors";
import { Mutex } from "../mutex";
import { ChannelChecks } from "./messages/channelChecks";
import type { ChannelEvent } from "./channelEvent";
import type { ChannelOptions } from "./channelOptions";
import { Condition } from "./condition";
import { Consent } from "./consent";
import { PhaseObservations } from "./disputes/phaseObservations";
import { encodeRecord, type ChannelRecord } from "./record";

/**
 * The player number of the first participant, which proposes steps when it is not one specific player's turn. It
 * decides the order of those steps, and has no other privileges.
 */
export const FIRST = 0;
/** The value of `gameState` when no round is in progress. */
export const NO_ROUND = "0x";
/**
 * The default lifetime of an accepted invitation, in milliseconds. It prevents a peer from starting the round hours
 * later.
 */
const ACCEPTANCE_MS = 300_000;
/**
 * The number of recently signed states to keep in memory, so that they can be recognized in a dispute without reading
 * logs.
 */
const MAX_SIGNED = 16;

/** The error code with which a message or step was rejected, or `undefined` if it was accepted. */
export type Verdict = SdkErrorCode | undefined;

/** Holds the local participant's stored channel state, and a queue that runs its operations one at a time. */
export class Participant {
  /** This participant's player number, or -1 if its key is not a signer of the channel. */
  readonly me: number;
  readonly count: number;
  readonly checks: ChannelChecks;
  /** A condition that is notified whenever this participant's state changes. */
  readonly changed = new Condition();
  /** The player numbers of the peers that have sent their stored channel state. */
  readonly heard = new Set<number>();
  /** The error codes with which peers rejected this participant's current proposal, request or invitation. */
  readonly rejections = new Map<"propose" | "request" | "invite", SdkErrorCode>();
  readonly consent: Consent;
  readonly phase: PhaseObservations;
  /** Requests and invitations that are based on a version older than this one are no longer valid. */
  voidBefore = 0n;
  private readonly mutex = new Mutex();
  private signed: readonly ChannelState[] = [];
  private failure: unknown;

  constructor(
    readonly options: ChannelOptions,
    private stored: ChannelRecord,
  ) {
    const { acceptanceMs = ACCEPTANCE_MS, channel, guard, venue, key, signatures } = options;
    this.consent = new Consent(this, acceptanceMs);
    const endpoints = guard?.endpoints.map(({ contract }) => contract) ?? [];
    this.phase = new PhaseObservations(endpoints, Number(channel.challengeSeconds) * 500);
    this.checks = new ChannelChecks(channel, venue, signatures);
    this.count = channel.participants.length;
    this.me = channel.participants.findIndex(({ signer }) => BigInt(signer) === BigInt(key.address));
  }

  get record(): ChannelRecord {
    return this.stored;
  }

  /** The latest state that all participants have signed. */
  get state(): ChannelState {
    return this.stored.agreed.state;
  }

  /** The recent states that this participant, or all participants, have signed. */
  get known(): readonly ChannelState[] {
    const { agreed, pending } = this.stored;
    return [agreed.state, ...(pending === null ? [] : [pending.state]), ...this.signed];
  }

  /**
   * True if this participant may sign states. Every peer must have sent its stored channel state, which reveals whether
   * this client was restored from an old backup. The channel must also be open on chain.
   */
  get isReady(): boolean {
    return this.hasHeardAll && this.phase.isOpen;
  }

  /**
   * True while this participant is waiting for a message from a peer. Such a message may have been lost, so the client
   * syncs periodically in this state.
   */
  get isWaiting(): boolean {
    const { closing, pending, request } = this.stored;
    if (closing !== null) return closing.signatures.includes(null);
    if (this.isEnding) return false;
    return !this.hasHeardAll || pending !== null || request !== null || this.consent.terms !== null;
  }

  private get hasHeardAll(): boolean {
    return this.heard.size === this.options.peers.size;
  }

  /**
   * True once this participant has signed to close, or the channel is in dispute or has ended. It then signs no more
   * states.
   */
  get isEnding(): boolean {
    return this.endingVerdict !== undefined;
  }

  /** The reason why this participant no longer signs states, or `undefined` if it still does. */
  get endingVerdict(): "STOPPED" | "CLOSING" | undefined {
    if (this.stored.stopped || this.phase.isEnding) return "STOPPED";
    return this.stored.closing === null ? undefined : "CLOSING";
  }

  /** Throws `STOPPED` or `CLOSING` if this participant no longer signs states. */
  requireSigning(): void {
    if (this.endingVerdict !== undefined) throw new SdkError(this.endingVerdict);
  }

  /** Returns an empty signature list, which has one `null` for each participant. */
  noSignatures(): null[] {
    return new Array<null>(this.count).fill(null);
  }

  /**
   * Adds a state that this participant has signed to the list of recent states, so that it can be recognized in a
   * dispute.
   */
  remember(state: ChannelState): void {
    this.signed = [state, ...this.signed].slice(0, MAX_SIGNED);
  }

  /** Runs `work` after everything enqueued before it. */
  enqueue<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.mutex.runExclusive(async () => {
      if (this.failure !== undefined) throw this.failure;
      return work();
    });
  }

  /** Resolves when the queue is empty. */
  drain(): Promise<void> {
    return this.mutex.waitForUnlock();
  }

  /** Applies changes to the stored channel state, and resolves when they have been persisted. */
  async update(changes: Partial<ChannelRecord>): Promise<void> {
    this.stored = { ...this.stored, ...changes };
    this.changed.notify();
    try {
      await this.options.store.save(this.checks.id, encodeRecord(this.stored));
    } catch (error) {
      // After losing a signature, this participant could sign a conflicting state, so it stops permanently.
      this.failure = error;
      throw error;
    }
  }

  emit(event: ChannelEvent): void {
    this.changed.notify();
    this.options.onEvent?.(event);
  }
}
