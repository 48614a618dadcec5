import { isEncodableMove } from "../../../protocol/game/gameCall";
import { hexToBytes } from "../../../protocol/hex";
import { SdkError, type SdkErrorCode } from "../../errors";
import { ANYONE } from "../../rules/rules";
import type { Invitations } from "./invitations";
import { FIRST, NO_ROUND, type Participant } from "../participant";
import type { PendingStep } from "./pendingStep";
import type { Requests } from "./requests";
import type { Signing } from "./signing";
import type { Step } from "../step";

/** End of a step: all have signed it, it became void and is to be taken again, or the code with which it was refused. */
type Outcome = "signed" | "void" | SdkErrorCode;

/**
 * Takes the local participant's steps: proposes each, requests it from the first participant, or invites to it, and
 * waits for all signatures.
 */
export class LocalSteps {
  constructor(
    private readonly participant: Participant,
    private readonly signing: Signing,
    private readonly requests: Requests,
    private readonly invitations: Invitations,
  ) {}

  /** Resolves when all have signed the step. With PEER_TIMEOUT it is called off, unless `isSigned` in the context. */
  async take(step: Step, signal: AbortSignal | undefined): Promise<void> {
    // A step may be stored before anyone checks it, and a record with a malformed step could not be read again.
    if (step.kind === "move" && !isEncodableMove(step.move)) throw new SdkError("ILLEGAL_MOVE");
    if (step.kind === "begin" && (!isEncodableMove(step.setup) || step.stake < 0n)) throw new SdkError("BAD_SETUP");
    let isTaken = false;
    while (!isTaken) {
      await this.participant.changed.until(() => this.isIdle || this.participant.isEnding, signal);
      const begun = await this.participant.enqueue(() => this.begin(step));
      isTaken = begun !== undefined && (await this.finish(begun, signal));
    }
  }

  private get isIdle(): boolean {
    const { isReady, record } = this.participant;
    return isReady && record.pending === null && record.request === null;
  }

  /** Proposes or requests a step; undefined if another step came first. */
  private async begin(step: Step): Promise<PendingStep | undefined> {
    this.participant.requireSigning();
    if (!this.isIdle) return undefined;
    if (step.kind === "begin") return this.invitations.invite(step);
    const { rejections, state } = this.participant;
    const { version, gameState } = state;
    if (gameState === NO_ROUND) throw new SdkError("NO_ROUND");
    if (!(await this.isMine(step, gameState))) return this.requests.ask(step);
    const verdict = await this.signing.propose(step);
    if (verdict !== undefined) throw new SdkError(verdict);
    return {
      version,
      isSigned: () => this.participant.state.version > version,
      rejection: () => rejections.get("propose"),
      callOff: async () => false,
    };
  }

  /** Waits for the end of a step; false if it has to be taken again. */
  private async finish(begun: PendingStep, signal: AbortSignal | undefined): Promise<boolean> {
    let outcome: Outcome | undefined;
    const isDecided = (): boolean => (outcome ??= this.outcomeOf(begun)) !== undefined;
    try {
      await this.participant.changed.until(isDecided, signal);
    } catch (cause) {
      await this.participant.enqueue(async () => {
        if (isDecided()) return;
        const isSigned = !(await begun.callOff());
        throw new SdkError("PEER_TIMEOUT", { cause, context: { isSigned } });
      });
    }
    if (outcome === "signed" || outcome === "void") return outcome === "signed";
    throw new SdkError(outcome as SdkErrorCode, { context: { version: this.participant.state.version } });
  }

  private outcomeOf({ version, isSigned, rejection }: PendingStep): Outcome | undefined {
    if (this.participant.voidBefore > version) return "void";
    return rejection() ?? (isSigned() ? "signed" : this.participant.endingVerdict);
  }

  /** True if this participant may propose the step itself. Throws NOT_YOUR_TURN. */
  private async isMine(step: Step, gameState: string): Promise<boolean> {
    const { me, options } = this.participant;
    if (me === FIRST) return true;
    if (step.kind !== "move") return false;
    const turn = await options.rules.turn(hexToBytes(gameState));
    if (turn === BigInt(me)) return true;
    if (turn === ANYONE) return false;
    throw new SdkError("NOT_YOUR_TURN", { context: { turn, me } });
  }
}
