import type { L2Session } from "../../layer2/sequencerApi";
import type { Inbox } from "./inbox";
import type { PostedLoop } from "./postedLoop";
import type { PendingMove, Presenter } from "./presenter";
import { chainTime, type TableOptions } from "./tableOptions";
import { POSTING_TIMEOUT_SECONDS } from "./verifier";

/** Holds back a move that reveals a secret, for as long as the sequencer could still change the commitments. */
export class RevealGuard {
  constructor(
    private readonly options: TableOptions,
    private readonly inbox: Inbox,
    private readonly posted: PostedLoop,
    private readonly presenter: Pick<Presenter, "after">,
  ) {}

  /**
   * Returns true if a move that reveals a secret may be sent now. That is the case at a fast table or with a low wager,
   * if this exact move is legal in a certified state, or if the deadline is near. The decision is based on the agreed
   * settings and the posted batches, so that the sequencer cannot trigger an early reveal.
   */
  async mayReveal(session: L2Session, seat: number, pending: PendingMove): Promise<boolean> {
    const { options, inbox, posted } = this;
    const wager = BigInt((options.agreed ?? inbox.state.posted ?? session).stake);
    if (inbox.state.isFast || wager <= (options.forcing?.certifiedAbove ?? wager)) return true;
    // The deadline may be that of an earlier turn.
    if (this.isNear(inbox.state.posted)) await posted.catchUp();
    const table = inbox.state.posted;
    if (this.isNear(table)) return true;
    // Check with the witness, because an indexer that reports too late a deadline would delay the reveal until the turn
    // is lost.
    if (this.isNear(session) && (await posted.callWitness())) return this.mayReveal(session, seat, pending);
    if (table === undefined) {
      pending.heldSince ??= chainTime(options);
      return chainTime(options) > pending.heldSince + POSTING_TIMEOUT_SECONDS;
    }
    const { nonce, move } = pending.saved;
    if (table.nonces[seat] !== BigInt(nonce)) return false;
    if ((await this.presenter.after(table, seat, move)) === undefined) return false;
    return posted.isCertified(table).catch(() => false);
  }

  private isNear(turn: { readonly deadline: bigint } | undefined): boolean {
    return turn !== undefined && chainTime(this.options) > Number(turn.deadline) - POSTING_TIMEOUT_SECONDS;
  }
}
