import type { ChannelState } from "../../../protocol/game/channel";
import type { SdkErrorCode } from "../../errors";
import { nextVersion } from "./advance";
import type { EarlyMessages } from "../messages/earlyMessages";
import type { Messenger } from "../messenger";
import { FIRST, type Participant, type Verdict } from "../participant";
import type { Signing } from "./signing";
import { isSameStep, isSameTerms, type Proposal, type Step } from "../step";
import type { MessageOf } from "../messages/channelMessages";

/** Checks states that peers propose, and countersigns the valid ones. */
export class Proposals {
  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly early: EarlyMessages,
    private readonly signing: Signing,
  ) {}

  async onPropose(peer: number, proposed: MessageOf<"propose">): Promise<Verdict> {
    const { checks, me, record } = this.participant;
    const { agreed, pending } = record;
    const { proposer, step, state, signature } = proposed;
    const digest = checks.stateDigest(state);
    const next = nextVersion(agreed.state, step);
    if (state.version < next && state.version !== pending?.state.version) {
      const own = agreed.signatures[me];
      if (own === undefined || digest !== checks.stateDigest(agreed.state)) {
        this.messenger.hello(peer, false);
        return "OLD_VERSION";
      }
      this.messenger.send(peer, { type: "signed", version: state.version, signature: own });
      return undefined;
    }
    if (pending !== null && digest === checks.stateDigest(pending.state)) {
      const own = pending.signatures[me] as string;
      this.messenger.send(peer, { type: "signed", version: state.version, signature: own });
      return this.onSigned(proposer, { type: "signed", version: state.version, signature });
    }
    if (state.version > next) {
      this.messenger.hello(peer, true);
      return this.early.hold(peer, proposed);
    }
    if (pending !== null && !isVoidable(pending, proposer, step)) return "CONFLICT";
    if (!this.participant.isReady) return this.early.hold(peer, proposed);
    const verdict = this.mayPropose(proposer, step) ?? (await this.check(step, state));
    if (verdict !== undefined) return verdict;
    if (!checks.isSignature(proposer, digest, signature)) return "BAD_SIGNATURE";
    // Consent may have ended meanwhile. The proposer cannot sign another state with this version, so void it.
    if (!this.consentsTo(step)) return this.signing.propose({ kind: "void" });
    const signatures: (string | null)[] = this.participant.noSignatures();
    signatures[proposer] = signature;
    return this.signing.sign({ proposer, step, state, signatures });
  }

  async onSigned(peer: number, signed: MessageOf<"signed">): Promise<Verdict> {
    const { checks, record } = this.participant;
    const { agreed, pending } = record;
    if (signed.version <= agreed.state.version) return undefined;
    if (pending === null || signed.version !== pending.state.version) {
      // With several peers, a signature may arrive before its proposal.
      return this.early.hold(peer, signed);
    }
    if (pending.signatures[peer] !== null) return undefined;
    const digest = checks.stateDigest(pending.state);
    if (!checks.isSignature(peer, digest, signed.signature)) return "BAD_SIGNATURE";
    const signatures = [...pending.signatures];
    signatures[peer] = signed.signature;
    return this.signing.complete({ ...pending, signatures });
  }

  /** Handles the pending state that a peer includes in its `hello` message after a reconnection. */
  async onPending(peer: number, theirs: Proposal): Promise<Verdict> {
    const { checks, count, me, record } = this.participant;
    if (theirs.signatures.length !== count) return "GARBAGE";
    const digest = checks.stateDigest(theirs.state);
    const valid = theirs.signatures.map((each, index) => (checks.isSignature(index, digest, each) ? each : null));
    const { pending } = record;
    if (pending !== null && checks.stateDigest(pending.state) === digest) {
      const signatures = pending.signatures.map((each, index) => each ?? valid[index] ?? null);
      return this.signing.complete({ ...pending, signatures });
    }
    if (valid[me] !== null && theirs.state.version > (pending?.state.version ?? 0n)) {
      // This participant signed the state before it was restored from a backup, and that signature remains valid.
      if (!checks.isState(theirs.state)) return "GARBAGE";
      return this.signing.complete({ ...theirs, signatures: valid });
    }
    const signature = valid[theirs.proposer];
    if (typeof signature !== "string") return "BAD_SIGNATURE";
    const { proposer, step, state } = theirs;
    return this.onPropose(peer, { type: "propose", proposer, step, state, signature });
  }

  /** Handles a peer's rejection of the state that was proposed with this version. */
  onRejection(version: bigint, code: SdkErrorCode): void {
    if (version === this.participant.record.pending?.state.version) this.participant.rejections.set("propose", code);
  }

  /** Checks that `proposer` may propose this step. */
  private mayPropose(proposer: number, step: Step): Verdict {
    const { count, endingVerdict, me } = this.participant;
    if (endingVerdict !== undefined) return endingVerdict;
    if (proposer === me || proposer >= count) return "NOT_THE_PROPOSER";
    const isOwnStep = step.kind === "void" || (step.kind === "move" && step.player === proposer);
    return isOwnStep || proposer === FIRST ? undefined : "NOT_THE_PROPOSER";
  }

  /**
   * Returns false if the step needs this participant's consent and does not have it. That is the case for a round whose
   * terms it does not currently accept, and for a move in its name that it is not currently requesting.
   */
  private consentsTo(step: Step): boolean {
    const { consent, me, record } = this.participant;
    const { terms } = consent;
    if (step.kind === "begin") return terms !== null && isSameTerms(terms, step);
    if (step.kind !== "move" || step.player !== me) return true;
    return record.request !== null && isSameStep(record.request.step, step);
  }

  /** Checks that a proposed state is the result of its step. */
  private async check(step: Step, proposed: ChannelState): Promise<Verdict> {
    const next = await this.signing.advance(step);
    if (!next.ok) return next.code;
    const { state } = next;
    if (proposed.channelId !== state.channelId) return "UNKNOWN_CHANNEL";
    if (proposed.version !== state.version) return "OLD_VERSION";
    if (proposed.stake !== state.stake) return "WRONG_STAKE";
    const isSameBalance = (balance: bigint, index: number): boolean => balance === proposed.balances[index];
    if (proposed.balances.length !== this.participant.count || !state.balances.every(isSameBalance)) {
      return "WRONG_BALANCES";
    }
    return proposed.gameState === state.gameState ? undefined : "WRONG_GAME_STATE";
  }
}

/**
 * Returns true if the new step is a `void` step that may supersede the pending proposal. This is allowed if the pending
 * proposal starts a round, or if it is a move of `proposer` that another participant proposed on its behalf.
 */
function isVoidable({ proposer: first, step }: Proposal, proposer: number, { kind }: Step): boolean {
  if (kind !== "void") return false;
  return step.kind === "begin" || (step.kind === "move" && step.player === proposer && first !== proposer);
}
