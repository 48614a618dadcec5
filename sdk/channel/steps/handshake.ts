import type { Closings } from "./closings";
import type { Invitations } from "./invitations";
import type { Messenger } from "../messenger";
import type { Proposals } from "./proposals";
import { FIRST, type Participant, type Verdict } from "../participant";
import type { Signing } from "./signing";
import type { MessageOf } from "../messages/channelMessages";

/** Exchanges records with peers at each connection, so that a participant never continues from an old backup. */
export class Handshake {
  constructor(
    private readonly participant: Participant,
    private readonly messenger: Messenger,
    private readonly signing: Signing,
    private readonly proposals: Proposals,
    private readonly closings: Closings,
    private readonly invitations: Invitations,
    /** Resumes work that waited for the peers' records. */
    private readonly goOn: () => Promise<void>,
  ) {}

  /** Sends the own record and asks for the peer's. Runs in the queue, so that only stored signatures are sent. */
  greet(peer: number): void {
    void this.participant.enqueue(async () => this.messenger.hello(peer, true)).catch(() => undefined);
  }

  /** Adopts a peer's newer state, which carries all signatures, this participant's included. */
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
      // A participant signs one state of a version, so this is the one that it has signed.
      await this.signing.agree(agreed, pending?.state.version === agreed.state.version ? pending.step : undefined);
    }
    const verdict = closing === null ? undefined : await this.closings.onClosing(peer, closing);
    if (verdict !== undefined) return verdict;
    if (pending === null || pending.state.version <= this.participant.state.version) return undefined;
    return this.proposals.onPending(peer, pending);
  }

  /** Repeats requests and invitations, which may have been lost with the previous connection. */
  private async repeat(peer: number): Promise<void> {
    const { isEnding, record, state } = this.participant;
    const { request, pending } = record;
    if (pending !== null || isEnding) return;
    if (request !== null && peer === FIRST) {
      // With the newest version: a first participant that was restored from a backup takes older requests for void.
      await this.messenger.sendSigned(FIRST, { type: "request", version: state.version, step: request.step });
    }
    await this.invitations.repeat(peer);
  }
}
