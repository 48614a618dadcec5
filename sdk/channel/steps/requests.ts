import { hexToBytes } from "../../../protocol/hex";
import type { SdkErrorCode } from "../../errors";
import { ANYONE } from "../../rules/rules";
import type { EarlyMessages } from "../messages/earlyMessages";
import type { Messenger } from "../messenger";
import { FIRST, NO_ROUND, type Participant, type Verdict } from "../participant";
import type { PendingStep } from "./pendingStep";
import type { Signing } from "./signing";
import { isSameStep, type Step } from "../step";
import type { MessageOf } from "../messages/channelMessages";

/**
 * Handles requests for the first participant to propose a step on behalf of a participant that may not propose it
 * directly. Routing these steps through one participant gives concurrent moves a single order.
 */
export class Requests {
  /**
   * The requested steps that are waiting to be proposed, at most one per peer. Only the first participant uses this
   * map.
   */
  private readonly waiting = new Map<number, MessageOf<"request">>();
  /**
   * For each peer, the agreed version at the time its last request was proposed. Only the first participant uses this
   * map. Requests from that peer with this version or an older one are ignored, because they are duplicates or are
   * resolved by that proposal.
   */
  private readonly proposed = new Map<number, bigint>();

  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly early: EarlyMessages,
    private readonly signing: Signing,
  ) {}

  /** Requests that the first participant propose a step. */
  async ask(step: Step): Promise<PendingStep> {
    const { rejections, state } = this.participant;
    const { version } = state;
    rejections.delete("request");
    await this.participant.update({ request: { version, step } });
    await this.messenger.sendSigned(FIRST, { type: "request", version, step });
    return {
      version,
      // The first participant may order other moves before this one, so wait for the request and not for the version.
      isSigned: () => this.participant.record.request === null,
      rejection: () => rejections.get("request"),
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

  /** Handles the first participant's rejection of the step that was requested at this version. */
  async onRejection(peer: number, version: bigint, code: SdkErrorCode): Promise<void> {
    const { request } = this.participant.record;
    // The rejection of an earlier request may arrive after the current one has been signed.
    if (peer !== FIRST || request === null || version < request.version || this.hasSigned(request.step)) return;
    this.participant.rejections.set("request", code);
    await this.participant.update({ request: null });
  }

  /**
   * Cancels the outstanding move request once it is a specific player's turn, because only that player proposes the
   * next move. The code that made the request then tries the step again.
   */
  async endIfTurnIsSet(): Promise<void> {
    const { record, state } = this.participant;
    const { request } = record;
    if (request === null || this.hasSigned(request.step) || (await this.isProposedByFirst(request.step))) return;
    this.participant.voidBefore = state.version;
    await this.participant.update({ request: null });
  }

  /** Proposes the requested steps one at a time. Only the first participant has any. */
  async proposeWaiting(): Promise<void> {
    for (const [peer, request] of this.waiting) {
      if (this.participant.record.pending !== null || this.participant.isEnding || !this.participant.isReady) return;
      this.waiting.delete(peer);
      if (this.isVoid(request) || !(await this.isProposedByFirst(request.step))) continue;
      const { version } = this.participant.state;
      const verdict = await this.signing.propose(request.step);
      if (verdict === undefined) this.proposed.set(peer, version);
      else await this.messenger.reject(peer, "request", request.version, verdict);
    }
  }

  private isVoid({ version }: MessageOf<"request">): boolean {
    return version < this.participant.voidBefore;
  }

  /**
   * Returns true if, in the current agreed state, it is the first participant's job to propose this step. That applies
   * to every step other than a move, and to moves when any player may move.
   */
  private async isProposedByFirst({ kind }: Step): Promise<boolean> {
    const { options, state } = this.participant;
    if (kind !== "move") return true;
    return state.gameState !== NO_ROUND && (await options.rules.turn(hexToBytes(state.gameState))) === ANYONE;
  }

  private hasSigned(step: Step): boolean {
    const { pending } = this.participant.record;
    return pending !== null && isSameStep(pending.step, step);
  }

  private async callOff(step: Step): Promise<boolean> {
    if (this.hasSigned(step)) return false;
    await this.participant.update({ request: null });
    return true;
  }
}
