import type { ChannelState, SignedState } from "../../../protocol/game/channel";
import { advance, type Advance } from "./advance";
import type { Messenger } from "../messenger";
import type { Participant, Verdict } from "../participant";
import { isSameStep, type Proposal, type Step } from "../step";
import type { Message } from "../messages/channelMessages";

/**
 * Signs states and collects the peers' signatures. Each of this participant's signatures is stored before it is sent.
 */
export class Signing {
  private last: { readonly from: ChannelState; readonly step: Step; readonly to: Advance } | undefined;

  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    /** Resumes work that was waiting for a fully signed state. */
    private readonly goOn: () => Promise<void>,
  ) {}

  /** Computes the state that results from applying a step to the agreed state. The most recent result is cached. */
  async advance(step: Step): Promise<Advance> {
    const { state } = this.participant;
    const { last } = this;
    if (last !== undefined && last.from === state && isSameStep(last.step, step)) return last.to;
    const to = await advance(this.participant.options.rules, state, step);
    this.last = { from: state, step, to };
    return to;
  }

  /** Signs the state after a step and proposes it to the peers. */
  async propose(step: Step): Promise<Verdict> {
    const next = await this.advance(step);
    if (!next.ok) return next.code;
    const { me } = this.participant;
    return this.sign({ proposer: me, step, state: next.state, signatures: this.participant.noSignatures() });
  }

  async sign(proposal: Proposal): Promise<Verdict> {
    const { checks, endingVerdict, me, options, record } = this.participant;
    // A dispute may have been detected while the game's rules were running.
    if (endingVerdict !== undefined) return endingVerdict;
    // As a final safeguard, never sign two states with the same version.
    if (record.pending !== null && proposal.state.version <= record.pending.state.version) return "CONFLICT";
    const signatures = [...proposal.signatures];
    signatures[me] = await options.key.sign(checks.stateDigest(proposal.state));
    return this.complete({ ...proposal, signatures });
  }

  /**
   * Stores a proposal that this participant has signed, and sends the signature to the peers if it is new. Once the
   * proposal has all signatures, it becomes the agreed state.
   */
  async complete(proposal: Proposal): Promise<Verdict> {
    const { proposer, step, state } = proposal;
    const { count, me, record } = this.participant;
    const isNew = record.pending?.state.version !== state.version;
    const signatures = proposal.signatures.filter((each) => each !== null);
    if (signatures.length === count) await this.agree({ state, signatures }, step, isNew);
    else await this.participant.update({ pending: proposal });
    if (isNew) {
      this.participant.remember(state);
      const signature = proposal.signatures[me] as string;
      const said: Message =
        proposer === me
          ? { type: "propose", proposer, step, state, signature }
          : { type: "signed", version: state.version, signature };
      this.messenger.sendAll(said);
    }
    await this.goOn();
    return undefined;
  }

  /**
   * Adopts a state that all participants have signed as the agreed state. `step` is `undefined` if the step that led to
   * the state is unknown.
   */
  async agree(agreed: SignedState, step: Step | undefined, mustPersist = true): Promise<void> {
    const { pending, request } = this.participant.record;
    const { version } = agreed.state;
    const isFresh = step === undefined || step.kind === "void";
    const isRequested = request !== null && step !== undefined && isSameStep(request.step, step);
    const changes = {
      agreed,
      // A signature that was given for a newer version remains binding.
      pending: pending !== null && pending.state.version > version ? pending : null,
      request: isFresh || isRequested ? null : request,
      accepted: null,
    };
    if (isFresh) this.participant.voidBefore = version;
    this.participant.rejections.clear();
    // If this participant's signature is already stored, there is no need to await this write. If a crash loses the
    // peers' signatures, the same move can be played again. The next signature is stored after this write.
    const saved = this.participant.update(changes);
    if (mustPersist) await saved;
    else saved.catch(() => undefined);
    this.participant.emit({ kind: "agreed", state: agreed.state, step });
  }
}
