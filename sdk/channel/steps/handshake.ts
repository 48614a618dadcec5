import type { Closings } from "./closings";
import type { Invitations } from "./invitations";
import type { Messenger } from "../messenger";
import type { Proposals } from "./proposals";
import { FIRST, type Participant, type Verdict } from "../participant";
import type { Signing } from "./signing";
import type { MessageOf } from "../messages/channelMessages";

/**
 * Exchanges stored channel states with a peer whenever a connection opens, so that a participant never continues from
 * an outdated backup.
 */
export class Handshake {
  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly signing: Signing,
    private readonly proposals: Proposals,
    private readonly closings: Closings,
    private readonly invitations: Invitations,
    /** Resumes work that was waiting for the peers to send their stored channel states. */
    private readonly goOn: () => Promise<void>,
  ) {}

  /**
   * Sends this participant's stored channel state to a peer, and requests the peer's in return. It runs in the
   * participant's queue, so that no signature is sent before it has been persisted.
   */
  greet(peer: number): void {
    void this.participant.enqueue(async () => this.messenger.hello(peer, true)).catch(() => undefined);
  }

  /**
   * Handles a peer's `hello` message. If the peer has a newer state that all participants have signed, including this
   * one, that state is adopted.
   */
  async onHello(peer: number, hello: MessageOf<"hello">): Promise<Verdict> {
    const { isReady: wasReady, state: before } = this.participant;
    const verdict = await this.learn(peer, hello);
    this.participant.heard.add(peer);
    if (hello.reply) this.messenger.hello(peer, false);
    await this.repeat(peer);
    const isNew = !wasReady || this.participant.state !== before;
    if (isNew && this.participant.isReady) await this.goOn();
    return verdict;
  }

  private async learn(peer: number, { agreed, closing, pending }: MessageOf<"hello">): Promise<Verdict> {
    if (agreed.state.version > this.participant.state.version) {
      if (!this.participant.checks.isSignedByAll(agreed)) return "BAD_SIGNATURE";
      const { pending } = this.participant.record;
      // A participant signs only one state per version, so a pending state with this version is the same state.
      await this.signing.agree(agreed, pending?.state.version === agreed.state.version ? pending.step : undefined);
    }
    const verdict = closing === null ? undefined : await this.closings.onClosing(peer, closing);
    if (verdict !== undefined) return verdict;
    if (pending === null || pending.state.version <= this.participant.state.version) return undefined;
    return this.proposals.onPending(peer, pending);
  }

  /** Resends requests and invitations, which may have been lost when the previous connection dropped. */
  private async repeat(peer: number): Promise<void> {
    const { isEnding, record, state } = this.participant;
    const { request, pending } = record;
    if (pending !== null || isEnding) return;
    if (request !== null && peer === FIRST) {
      // Use the latest version, because a first participant restored from a backup ignores older requests.
      await this.messenger.sendSigned(FIRST, { type: "request", version: state.version, step: request.step });
    }
    await this.invitations.repeat(peer);
  }
}
