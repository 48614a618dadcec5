import type { SignedClose } from "../../../protocol/game/channel";
import { SdkError } from "../../errors";
import type { EarlyMessages } from "../messages/earlyMessages";
import type { Messenger } from "../messenger";
import type { Closing } from "../record";
import { NO_ROUND, type Participant, type Verdict } from "../participant";
import type { MessageOf } from "../messages/channelMessages";

/** Handles the cooperative close of a channel. Once a participant has signed to close, it signs nothing else. */
export class Closings {
  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly early: EarlyMessages,
  ) {}

  /** The final balances with every participant's signature, or `undefined` while a signature is missing. */
  get signed(): SignedClose | undefined {
    const { closing } = this.participant.record;
    const signatures = closing?.signatures.filter((each) => each !== null) ?? [];
    return closing !== null && signatures.length === this.participant.count ? { ...closing, signatures } : undefined;
  }

  /**
   * Signs a cooperative close with the agreed balances. Returns false without signing if the client is not ready, or if
   * a proposed state is still collecting signatures, because that state may change the balances.
   */
  async sign(): Promise<boolean> {
    const { agreed, closing, pending } = this.participant.record;
    if (closing !== null) {
      this.say(closing);
      return true;
    }
    this.participant.requireSigning();
    if (pending !== null || !this.participant.isReady) return false;
    if (agreed.state.gameState !== NO_ROUND) throw new SdkError("NOT_CLOSABLE");
    await this.keep(this.unsigned());
    return true;
  }

  async onClose(peer: number, close: MessageOf<"close">): Promise<Verdict> {
    const { checks, endingVerdict, isReady, record } = this.participant;
    const { agreed } = record;
    if (record.closing === null) {
      if (endingVerdict !== undefined) return endingVerdict;
      if (close.version > agreed.state.version) this.messenger.hello(peer, true);
      // Do not wait for a pending state, because a peer that closes with the agreed state will not sign a newer one.
      if (!isReady || close.version > agreed.state.version) return this.early.hold(peer, close);
      if (agreed.state.gameState !== NO_ROUND) return "NOT_CLOSABLE";
    }
    const closing = record.closing ?? this.unsigned();
    const isSame = closing.balances.every((balance, index) => balance === close.balances[index]);
    if (!isSame || close.balances.length !== closing.balances.length) return "WRONG_BALANCES";
    if (close.version !== closing.version) return "OLD_VERSION";
    if (!checks.isCloseSignature(peer, close, close.signature)) return "BAD_SIGNATURE";
    if (closing.signatures[peer] !== null) return undefined;
    const signatures = [...closing.signatures];
    signatures[peer] = close.signature;
    await this.keep({ ...closing, signatures });
    return undefined;
  }

  /** Handles the cooperative close that a peer includes in its `hello` message after a reconnection. */
  async onClosing(peer: number, closing: Closing): Promise<Verdict> {
    const { checks, me, record } = this.participant;
    const { version, balances, signatures } = closing;
    if (record.closing === null && checks.isCloseSignature(me, closing, signatures[me])) {
      // This participant signed the close before its channel state was restored from a backup.
      const own = signatures.map((each, index) => (index === me ? each : null));
      await this.keep({ version, balances, signatures: own });
    }
    const signature = signatures[peer];
    return typeof signature === "string"
      ? this.onClose(peer, { type: "close", version, balances, signature })
      : undefined;
  }

  /** Returns a cooperative close with the current version and balances, and no signatures yet. */
  private unsigned(): Closing {
    const { version, balances } = this.participant.state;
    return { version, balances, signatures: this.participant.noSignatures() };
  }

  private async keep(closing: Closing): Promise<void> {
    const { checks, me, options, record } = this.participant;
    const signatures = [...closing.signatures];
    signatures[me] ??= await options.key.sign(checks.closeDigest(closing));
    const signed = { ...closing, signatures };
    await this.participant.update({ closing: signed });
    if (record.closing === null) this.say(signed);
    if (this.signed !== undefined) this.participant.emit({ kind: "closable", balances: closing.balances });
  }

  private say({ version, balances, signatures }: Closing): void {
    const signature = signatures[this.participant.me] as string;
    this.messenger.sendAll({ type: "close", version, balances, signature });
  }
}
