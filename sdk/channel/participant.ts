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

/** The participant that proposes when no single player has the turn: it sets the order, and has no other power. */
export const FIRST = 0;
/** Game state between rounds. */
export const NO_ROUND = "0x";
/** Time after which an acceptance ends: nobody can begin a round hours later. */
const ACCEPTANCE_MS = 300_000;
/** Number of own states that are recognised in a dispute without logs. */
const MAX_SIGNED = 16;

/** The reason for a refusal; undefined if the message or step was accepted. */
export type Verdict = SdkErrorCode | undefined;

/** The local participant's stored record of a channel, and a queue that runs its operations one at a time. */
export class Participant {
  /** This participant's number; -1 if the key does not belong to the channel. */
  readonly me: number;
  readonly count: number;
  readonly checks: ChannelChecks;
  /** Notified of every change. */
  readonly changed = new Condition();
  /** Peers that have sent their record. */
  readonly heard = new Set<number>();
  /** Refusals by peers of the open proposal, request and invitation. */
  readonly rejections = new Map<"propose" | "request" | "invite", SdkErrorCode>();
  readonly consent: Consent;
  readonly phase: PhaseObservations;
  /** Requests and invitations that follow an older state than this version are void. */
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

  /** The newest state signed by all. */
  get state(): ChannelState {
    return this.stored.agreed.state;
  }

  /** The newest states that this participant has signed, or that all have. */
  get known(): readonly ChannelState[] {
    const { agreed, pending } = this.stored;
    return [agreed.state, ...(pending === null ? [] : [pending.state]), ...this.signed];
  }

  /**
   * True once every peer has sent its record, which detects a restored old backup, and while the channel is open on
   * chain. Otherwise nothing is signed.
   */
  get isReady(): boolean {
    return this.hasHeardAll && this.phase.isOpen;
  }

  /** True while a message of a peer is missing, which may be lost. */
  get isWaiting(): boolean {
    const { closing, pending, request } = this.stored;
    if (closing !== null) return closing.signatures.includes(null);
    if (this.isEnding) return false;
    return !this.hasHeardAll || pending !== null || request !== null || this.consent.terms !== null;
  }

  private get hasHeardAll(): boolean {
    return this.heard.size === this.options.peers.size;
  }

  /** True once this participant has signed to close, or the channel is in dispute: it signs no more states. */
  get isEnding(): boolean {
    return this.endingVerdict !== undefined;
  }

  /** The reason to sign no more states; undefined while states are signed. */
  get endingVerdict(): "STOPPED" | "CLOSING" | undefined {
    if (this.stored.stopped || this.phase.isEnding) return "STOPPED";
    return this.stored.closing === null ? undefined : "CLOSING";
  }

  /** Throws STOPPED or CLOSING. */
  requireSigning(): void {
    if (this.endingVerdict !== undefined) throw new SdkError(this.endingVerdict);
  }

  /** An empty list of signatures, one place per participant. */
  noSignatures(): null[] {
    return new Array<null>(this.count).fill(null);
  }

  /** Remembers a state that this participant signs. */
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

  /** Changes the record; resolves when the change is stored. */
  async update(changes: Partial<ChannelRecord>): Promise<void> {
    this.stored = { ...this.stored, ...changes };
    this.changed.notify();
    try {
      await this.options.store.save(this.checks.id, encodeRecord(this.stored));
    } catch (error) {
      // An unstored signature might be given again for another state, so this participant stops for good.
      this.failure = error;
      throw error;
    }
  }

  emit(event: ChannelEvent): void {
    this.changed.notify();
    this.options.onEvent?.(event);
  }
}
