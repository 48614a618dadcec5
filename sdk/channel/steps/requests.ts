import type { SdkErrorCode } from "../../errors";
import type { EarlyMessages } from "../messages/earlyMessages";
import type { Messenger } from "../messages/messenger";
import { FIRST, type Participant, type Verdict } from "../participant";
import type { PendingStep } from "./pendingStep";
import type { Signing } from "./signing";
import { isSameStep, type Step } from "./step";
import type { MessageOf } from "../messages/channelMessages";

/**
 * Requests to the first participant to propose a step, from participants that may not propose it; this gives moves an
 * order.
 */
export class Requests {
  /** Kept by the first participant: steps waiting to be proposed, one per peer. */
  private readonly waiting = new Map<number, MessageOf<"request">>();
  /**
   * Kept by the first participant: the version of each peer's last proposed request, so that none is proposed twice.
   */
  private readonly proposed = new Map<number, bigint>();

  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly early: EarlyMessages,
    private readonly signing: Signing,
  ) {}

  /** Sends a request to the first participant. */
  async ask(step: Step): Promise<PendingStep> {
    const { refusals, state } = this.participant;
    const { version } = state;
    refusals.delete("request");
    await this.participant.update({ request: { version, step } });
    await this.messenger.sendSigned(FIRST, { type: "request", version, step });
    return {
      version,
      // The first participant may order other moves before this one, so wait for the request and not for the version.
      isSigned: () => this.participant.record.request === null,
      refusal: () => refusals.get("request"),
      callOff: () => this.callOff(step),
    };
  }

  async onRequest(peer: number, request: MessageOf<"request">): Promise<Verdict> {
    if (this.participant.me !== FIRST) return "NOT_THE_PROPOSER";
    if (request.step.kind === "begin") return "NOT_ACCEPTED";
    if (request.step.kind === "move" && request.step.player !== peer) return "NOT_MY_MOVE";
    if (request.version > this.participant.state.version) return this.early.hold(peer, request);
    if (request.version <= (this.proposed.get(peer) ?? -1n) || this.isVoid(request)) return undefined;
    this.waiting.set(peer, request);
    await this.proposeWaiting();
    return undefined;
  }

  /** Handles the first participant's refusal to propose the step requested at this version. */
  async onRefusal(peer: number, version: bigint, code: SdkErrorCode): Promise<void> {
    if (peer !== FIRST || this.participant.record.request?.version !== version) return;
    this.participant.refusals.set("request", code);
    await this.participant.update({ request: null });
  }

  /** On the first participant: proposes the waiting steps one after the other. */
  async proposeWaiting(): Promise<void> {
    for (const [peer, request] of this.waiting) {
      if (this.participant.record.pending !== null || this.participant.isEnding || !this.participant.isReady) return;
      this.waiting.delete(peer);
      if (this.isVoid(request)) continue;
      const verdict = await this.signing.propose(request.step);
      if (verdict === undefined) this.proposed.set(peer, request.version);
      else await this.messenger.refuse(peer, "request", request.version, verdict);
    }
  }

  private isVoid({ version }: MessageOf<"request">): boolean {
    return version < this.participant.voidBefore;
  }

  private async callOff(step: Step): Promise<boolean> {
    const { consent, record } = this.participant;
    if (record.pending !== null && isSameStep(record.pending.step, step)) return false;
    await consent.end("request");
    return true;
  }
}
