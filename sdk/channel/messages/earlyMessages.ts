import type { Message } from "./channelMessages";

const MAX_PER_PEER = 8;

/**
 * Buffers messages that arrive before the state they refer to. With several peers, messages can arrive out of order.
 */
export class EarlyMessages {
  private readonly messages = new Map<number, Message[]>();

  constructor(private readonly read: (peer: number, message: Message) => void) {}

  hold(peer: number, message: Message): undefined {
    const earlier = this.messages.get(peer) ?? [];
    if (earlier.length < MAX_PER_PEER) this.messages.set(peer, [...earlier, message]);
    return undefined;
  }

  /** Processes the buffered messages again. Call this after the channel's state has changed. */
  release(): void {
    if (this.messages.size === 0) return;
    const kept = [...this.messages];
    this.messages.clear();
    for (const [peer, messages] of kept) {
      for (const message of messages) this.read(peer, message);
    }
  }
}
