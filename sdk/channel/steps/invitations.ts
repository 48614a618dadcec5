import { SdkError, type SdkErrorCode } from "../../errors";
import type { EarlyMessages } from "../messages/earlyMessages";
import type { Messenger } from "../messenger";
import { FIRST, type Participant, type Verdict } from "../participant";
import type { PendingStep } from "./pendingStep";
import type { Signing } from "./signing";
import { isSameTerms, type RoundTerms, type Step } from "../step";
import type { MessageOf } from "../messages/channelMessages";

/** Negotiates the terms of a round through invitations and acceptances, before the round's first state is signed. */
export class Invitations {
  /** The terms that each peer has accepted. Only the first participant uses this map. */
  private readonly acceptances = new Map<number, MessageOf<"accept">>();
  /** The invitations for which the application's `acceptTerms` callback has not returned yet, at most one per peer. */
  private readonly considered = new Map<number, MessageOf<"invite">>();

  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly early: EarlyMessages,
    private readonly signing: Signing,
  ) {}

  /** Invites all other participants to a round. */
  async invite(step: Extract<Step, { kind: "begin" }>): Promise<PendingStep> {
    const { consent, rejections, state } = this.participant;
    const { version } = state;
    const { stake, setup } = step;
    // Fail early if the rules or the balances do not allow this round.
    const next = await this.signing.advance(step);
    if (!next.ok) throw new SdkError(next.code);
    const { terms } = consent;
    // Other terms were already accepted, and a round on those terms may start at any moment.
    if (terms !== null && !isSameTerms(terms, step)) throw new SdkError("SUPERSEDED", { context: { accepted: terms } });
    rejections.delete("invite");
    await consent.accept(step, true);
    await this.messenger.sendSignedToAll({ type: "invite", version, stake, setup });
    await this.confirm();
    return {
      version,
      isSigned: () => this.participant.state.version > version,
      rejection: () => rejections.get("invite"),
      callOff: () => this.callOff(step),
    };
  }

  async onInvite(peer: number, invitation: MessageOf<"invite">): Promise<Verdict> {
    const { version, stake, setup } = invitation;
    const { consent, endingVerdict, me, record, state } = this.participant;
    if (version > state.version) return this.early.hold(peer, invitation);
    if (version < state.version) return "OLD_VERSION";
    if (endingVerdict !== undefined) return endingVerdict;
    // Ignore the invitation for now. If it is still open once the pending state is resolved, the peer resends it.
    if (record.pending !== null) return undefined;
    const accepted = consent.terms;
    const terms = { stake, setup };
    if (accepted !== null && !isSameTerms(accepted, terms)) return "SUPERSEDED";
    const next = await this.signing.advance({ kind: "begin", ...terms });
    if (!next.ok) return next.code;
    // An invitation counts as the inviter's acceptance of its terms.
    if (me === FIRST) this.acceptances.set(peer, { ...invitation, type: "accept" });
    if (accepted !== null) {
      await this.confirm();
      return undefined;
    }
    if (this.isConsidered(peer, invitation)) return undefined;
    this.considered.set(peer, invitation);
    this.participant.emit({ kind: "invited", by: peer, terms });
    // Wait outside the queue, because a user may take a long time to decide and other messages must not be blocked.
    void this.consider(peer, terms)
      .then((isAccepted) => this.participant.enqueue(() => this.decide(peer, invitation, isAccepted)))
      .catch(() => undefined);
    return undefined;
  }

  async onAccept(peer: number, acceptance: MessageOf<"accept">): Promise<Verdict> {
    if (acceptance.version > this.participant.state.version) return this.early.hold(peer, acceptance);
    this.acceptances.set(peer, acceptance);
    return this.beginIfAccepted();
  }

  async onDecline(peer: number, declined: MessageOf<"decline">): Promise<void> {
    const { stake, setup } = declined;
    // A peer that declines its own invitation withdraws it.
    if (this.isConsidered(peer, declined)) this.considered.delete(peer);
    if (declined.version !== this.participant.state.version) return;
    this.participant.emit({ kind: "declined", by: peer, terms: { stake, setup } });
    await this.drop({ stake, setup }, "TERMS_DECLINED");
  }

  /** Handles a peer's rejection of the invitation that was sent at this version. */
  async onRejection(version: bigint, code: SdkErrorCode): Promise<void> {
    const { terms } = this.participant.consent;
    if (version === this.participant.state.version && terms !== null) await this.drop(terms, code);
  }

  /**
   * Starts the round once all participants have accepted the same terms. It does nothing unless this is the first
   * participant.
   */
  async beginIfAccepted(): Promise<Verdict> {
    const { consent, isEnding, isReady, me, options, record } = this.participant;
    const { pending, agreed } = record;
    const { terms } = consent;
    if (me !== FIRST || terms === null || pending !== null || isEnding || !isReady) return undefined;
    for (const peer of options.peers.keys()) {
      const theirs = this.acceptances.get(peer);
      if (theirs?.version !== agreed.state.version || !isSameTerms(theirs, terms)) return undefined;
    }
    return this.signing.propose({ kind: "begin", ...terms });
  }

  /** Resends this participant's invitation or acceptance to a peer, in case it was lost. */
  async repeat(peer: number): Promise<void> {
    const { consent, state } = this.participant;
    const { terms } = consent;
    const { version } = state;
    if (terms === null) return;
    // An invitation implies the sender's acceptance and requests the receiver's.
    if (consent.isInviting) await this.messenger.sendSigned(peer, { type: "invite", version, ...terms });
    else if (peer === FIRST) await this.messenger.sendSigned(FIRST, { type: "accept", version, ...terms });
  }

  private isConsidered(peer: number, terms: RoundTerms & { readonly version: bigint }): boolean {
    const invitation = this.considered.get(peer);
    return invitation?.version === terms.version && isSameTerms(invitation, terms);
  }

  private async consider(peer: number, terms: RoundTerms): Promise<boolean> {
    try {
      return (await this.participant.options.acceptTerms?.(terms, peer)) ?? false;
    } catch {
      return false;
    }
  }

  /**
   * Applies the application's decision to accept or decline an invitation, unless the invitation has been withdrawn or
   * is out of date.
   */
  private async decide(peer: number, invitation: MessageOf<"invite">, isAccepted: boolean): Promise<void> {
    if (this.considered.get(peer) !== invitation) return;
    this.considered.delete(peer);
    const { consent, isEnding, record, state } = this.participant;
    const { version, stake, setup } = invitation;
    if (version !== state.version || isEnding || record.pending !== null) return;
    const { terms } = consent;
    if (!isAccepted || (terms !== null && !isSameTerms(terms, invitation))) {
      return this.messenger.sendSignedToAll({ type: "decline", version, stake, setup });
    }
    if (terms === null) await consent.accept(invitation, false);
    await this.confirm();
  }

  /**
   * Sends this participant's acceptance to the first participant. If this is the first participant, it starts the round
   * instead, provided that everyone has accepted.
   */
  private async confirm(): Promise<void> {
    const { consent, me, state } = this.participant;
    if (me === FIRST) await this.beginIfAccepted();
    else if (consent.terms !== null) {
      await this.messenger.sendSigned(FIRST, { type: "accept", version: state.version, ...consent.terms });
    }
  }

  private async callOff(terms: RoundTerms): Promise<boolean> {
    if (this.participant.record.pending?.step.kind === "begin") return false;
    await this.withdraw(terms);
    return true;
  }

  /**
   * Withdraws this participant's consent to the terms. If it sent the invitation, it also notifies the other
   * participants, because they could otherwise still accept it.
   */
  private async withdraw({ stake, setup }: RoundTerms): Promise<void> {
    const { consent, state } = this.participant;
    const { isInviting } = consent;
    this.acceptances.clear();
    await consent.end();
    if (isInviting) await this.messenger.sendSignedToAll({ type: "decline", version: state.version, stake, setup });
  }

  /** Discards the accepted terms after another participant has declined or rejected them. */
  private async drop(terms: RoundTerms, code: SdkErrorCode): Promise<void> {
    const { consent, record, rejections } = this.participant;
    if (consent.terms === null || !isSameTerms(consent.terms, terms) || record.pending !== null) return;
    rejections.set("invite", code);
    await this.withdraw(terms);
  }
}
