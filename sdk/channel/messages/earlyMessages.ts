import type { Message } from "./channelMessages";

const MAX_PER_PEER = 8;

/** Keeps messages that arrived before the state they refer to: with several peers, messages overtake each other. */
export class EarlyMessages {
  private readonly messages = new Map<number, Message[]>();

  constructor(private readonly read: (peer: number, message: Message) => void) {}

  hold(peer: number, message: Message): undefined {
    const earlier = this.messages.get(peer) ?? [];
    if (earlier.length < MAX_PER_PEER) this.messages.set(peer, [...earlier, message]);
    return undefined;
  }

  /** Reads the kept messages again after a change of state. */
  release(): void {
    if (this.messages.size === 0) return;
    const kept = [...this.messages];
    this.messages.clear();
    for (const [peer, messages] of kept) {
      for (const message of messages) this.read(peer, message);
    }
  }
}
