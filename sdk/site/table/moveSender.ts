import { getBytes, hexlify } from "ethers";
import { encodeSigned } from "../../../protocol/layer2/transactions/transactions";
import { SdkError } from "../../errors";
import type { PendingMove, Presenter } from "./presenter";
import type { RevealGuard } from "./revealGuard";
import type { SequencerLink } from "./sequencerLink";
import type { TableOptions } from "./tableOptions";

/** The time within which the session must show a move that the sequencer has acknowledged, in milliseconds. */
const INCLUSION_MS = 3_000;

/** Signs the player's pending move, and sends it to the sequencer or through layer 1. */
export class MoveSender {
  constructor(
    private readonly options: TableOptions,
    private readonly presenter: Presenter,
    private readonly sequencer: SequencerLink,
    private readonly guard: RevealGuard,
  ) {}

  /** @throws SdkError if the sequencer is unavailable, rejects the move, or acknowledges it without including it. */
  async send(): Promise<void> {
    const { pending } = this.presenter;
    const signed = pending && (await this.sign(pending));
    if (pending === undefined || signed === undefined) return;
    if (pending.acknowledgedAt !== undefined) {
      if (performance.now() < pending.acknowledgedAt + INCLUSION_MS) return;
      throw new SdkError("L2_REJECTED", { context: { error: "BUSY" } });
    }
    const result = await this.sequencer.submit(signed);
    if (result === undefined || !("status" in result)) throw new SdkError("L2_REJECTED", { context: { ...result } });
    pending.acknowledgedAt = performance.now();
  }

  /** Sends the pending move to the sponsor, which forces it through layer 1. */
  async force(): Promise<void> {
    const { presenter } = this;
    const { forcing } = this.options;
    try {
      const signed = presenter.pending && (await this.sign(presenter.pending));
      if (signed === undefined || forcing === undefined) return;
      await forcing.ask(hexlify(signed));
      presenter.show({ forcing: "accepted" });
    } catch {
      if (presenter.view.forcing === undefined) presenter.show({ forcing: "rejected" });
    }
  }

  /**
   * Settles the session, which pays out the pot. One player's call pays all players.
   * @returns False if the sequencer rejects that, because another player settled first or moves are halted.
   */
  async settle(): Promise<boolean> {
    const transaction = { kind: "SessionSettle", session: this.options.session.index } as const;
    const result = await this.sequencer.submit(encodeSigned({ transaction, signature: undefined }));
    return result !== undefined && "status" in result;
  }

  /** Returns the signed move, or `undefined` if it would reveal a secret too early. */
  private async sign(pending: PendingMove): Promise<Uint8Array | undefined> {
    const { presenter } = this;
    const { session, seat } = presenter.view;
    const { player } = this.options;
    if (session === undefined || seat === undefined || player === undefined) return undefined;
    if (pending.signed !== undefined) return pending.signed;
    const awaitsCertificate = pending.saved.reveals === true && !(await this.guard.mayReveal(session, seat, pending));
    if (awaitsCertificate !== presenter.view.awaitsCertificate) presenter.show({ awaitsCertificate });
    if (awaitsCertificate) return undefined;
    pending.signed = await player.account.signMove(session, seat, getBytes(pending.saved.move));
    return pending.signed;
  }
}
