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

/**
 * The result of a step: `signed` if all participants signed it, `void` if it was superseded and must be tried again, or
 * the error code with which it was rejected.
 */
type Outcome = "signed" | "void" | SdkErrorCode;

/**
 * Executes the steps that the local participant initiates, and waits until all participants have signed them. Depending
 * on the step, it proposes the new state directly, requests that the first participant propose it, or sends an
 * invitation to a round.
 */
export class LocalSteps {
  constructor(
    private readonly participant: Participant,
    private readonly signing: Signing,
    private readonly requests: Requests,
    private readonly invitations: Invitations,
  ) {}

  /**
   * Executes a step, and resolves when all participants have signed it.
   * @throws `PEER_TIMEOUT` if `signal` is aborted. The step is then cancelled, unless this participant has already
   * signed it, in which case the error's `context.isSigned` is true.
   */
  async take(step: Step, signal: AbortSignal | undefined): Promise<void> {
    // A step may be stored before it is validated, and a malformed step would make the stored state unreadable.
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

  /**
   * Starts a step by proposing it, requesting it or sending an invitation. Returns `undefined` if another step started
   * first.
   */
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

  /** Waits for the result of a step. Returns true if all participants signed it, or false if it must be tried again. */
  private async finish(begun: PendingStep, signal: AbortSignal | undefined): Promise<boolean> {
    let outcome: Outcome | undefined;
    const isDecided = (): boolean => {
      outcome ??= this.outcomeOf(begun);
      return outcome !== undefined;
    };
    // Queued messages are handled between an abort and the cancellation, and a later one can hide an earlier outcome.
    // The step is therefore watched until this call ends.
    const watching = new AbortController();
    this.participant.changed.until(isDecided, watching.signal).catch(() => undefined);
    try {
      await this.participant.changed.until(isDecided, signal);
    } catch (cause) {
      await this.participant.enqueue(async () => {
        if (isDecided()) return;
        const isSigned = !(await begun.callOff());
        throw new SdkError("PEER_TIMEOUT", { cause, context: { isSigned } });
      });
    } finally {
      watching.abort();
    }
    if (outcome === "signed" || outcome === "void") return outcome === "signed";
    throw new SdkError(outcome as SdkErrorCode, { context: { version: this.participant.state.version } });
  }

  private outcomeOf({ version, isSigned, rejection }: PendingStep): Outcome | undefined {
    if (this.participant.voidBefore > version) return "void";
    return rejection() ?? (isSigned() ? "signed" : this.participant.endingVerdict);
  }

  /**
   * Returns true if this participant may propose the step itself, or false if it must request the step from the first
   * participant.
   * @throws `NOT_YOUR_TURN` if the step is a move and it is another player's turn.
   */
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
