import { SdkError, type SdkErrorCode } from "../../errors";
import type { EarlyMessages } from "../messages/earlyMessages";
import type { Messenger } from "../messenger";
import { FIRST, type Participant, type Verdict } from "../participant";
import type { PendingStep } from "./pendingStep";
import type { Signing } from "./signing";
import { isSameTerms, type RoundTerms, type Step } from "../step";
import type { MessageOf } from "../messages/channelMessages";

/** Agrees on the terms of a round by invitation and acceptance, before a state with them is signed. */
export class Invitations {
  /** Kept by the first participant: the terms that each peer has accepted. */
  private readonly acceptances = new Map<number, MessageOf<"accept">>();
  /** Invitations on which the program has not decided yet, one per peer. */
  private readonly considered = new Map<number, MessageOf<"invite">>();

  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly early: EarlyMessages,
    private readonly signing: Signing,
  ) {}

  /** Invites all to a round. */
  async invite(step: Extract<Step, { kind: "begin" }>): Promise<PendingStep> {
    const { consent, rejections, state } = this.participant;
    const { version } = state;
    const { stake, setup } = step;
    // Refuses here a round that the rules or the balances do not allow.
    const next = await this.signing.advance(step);
    if (!next.ok) throw new SdkError(next.code);
    const { terms } = consent;
    // A round on terms that were accepted may begin at any moment.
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
    // It is repeated if it still stands once that state is decided.
    if (record.pending !== null) return undefined;
    const accepted = consent.terms;
    const terms = { stake, setup };
    if (accepted !== null && !isSameTerms(accepted, terms)) return "SUPERSEDED";
    const next = await this.signing.advance({ kind: "begin", ...terms });
    if (!next.ok) return next.code;
    // The inviter accepts its own terms.
    if (me === FIRST) this.acceptances.set(peer, { ...invitation, type: "accept" });
    if (accepted !== null) {
      await this.confirm();
      return undefined;
    }
    if (this.isConsidered(peer, invitation)) return undefined;
    this.considered.set(peer, invitation);
    this.participant.emit({ kind: "invited", by: peer, terms });
    // Outside the queue: a person may take long to decide, and other messages must go on.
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

  /** Handles a peer's refusal of an invitation at this version. */
  async onRejection(version: bigint, code: SdkErrorCode): Promise<void> {
    const { terms } = this.participant.consent;
    if (version === this.participant.state.version && terms !== null) await this.drop(terms, code);
  }

  /** On the first participant: begins the round once all have accepted the same terms. */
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

  /** Repeats the own invitation or acceptance, which may have been lost. */
  async repeat(peer: number): Promise<void> {
    const { consent, state } = this.participant;
    const { terms } = consent;
    const { version } = state;
    if (terms === null) return;
    // An invitation implies the sender's acceptance and asks for the receiver's.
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

  /** Carries out the program's decision, unless the invitation was withdrawn or is out of date. */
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

  /** Tells the first participant of the accepted terms, or begins the round as the first. */
  private async confirm(): Promise<void> {
    const { consent, me, state } = this.participant;
    if (me === FIRST) await this.beginIfAccepted();
    else if (consent.terms !== null)
      await this.messenger.sendSigned(FIRST, { type: "accept", version: state.version, ...consent.terms });
  }

  private async callOff(terms: RoundTerms): Promise<boolean> {
    if (this.participant.record.pending?.step.kind === "begin") return false;
    await this.withdraw(terms);
    return true;
  }

  /** Ends the acceptance. Of an own invitation it tells the others, who may accept it at any moment. */
  private async withdraw({ stake, setup }: RoundTerms): Promise<void> {
    const { consent, state } = this.participant;
    const { isInviting } = consent;
    this.acceptances.clear();
    await consent.end();
    if (isInviting) await this.messenger.sendSignedToAll({ type: "decline", version: state.version, stake, setup });
  }

  /** Drops accepted terms after another participant has declined them. */
  private async drop(terms: RoundTerms, code: SdkErrorCode): Promise<void> {
    const { consent, record, rejections } = this.participant;
    if (consent.terms === null || !isSameTerms(consent.terms, terms) || record.pending !== null) return;
    rejections.set("invite", code);
    await this.withdraw(terms);
  }
}
