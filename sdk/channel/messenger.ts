import type { SdkErrorCode } from "../errors";
import type { Participant } from "./participant";
import type { Message, MessageType, UnsignedMessage } from "./messages/channelMessages";

/** Sends the local participant's messages to its peers. */
export class Messenger {
  constructor(private readonly participant: Participant) {}

  send(peer: number, message: Message): void {
    const { checks, options } = this.participant;
    options.peers.get(peer)?.send(checks.id, message);
  }

  sendAll(message: Message): void {
    for (const peer of this.participant.options.peers.keys()) this.send(peer, message);
  }

  /**
   * Signs a message and sends it to a peer. Messages that contain a state do not need this, because the state has its
   * own signatures.
   */
  async sendSigned(peer: number, unsigned: UnsignedMessage): Promise<void> {
    const { checks, options } = this.participant;
    const signature = await options.key.sign(checks.messageDigest(unsigned));
    this.send(peer, { ...unsigned, signature });
  }

  async sendSignedToAll(unsigned: UnsignedMessage): Promise<void> {
    for (const peer of this.participant.options.peers.keys()) await this.sendSigned(peer, unsigned);
  }

  async reject(peer: number, of: MessageType | "", version: bigint, code: SdkErrorCode): Promise<void> {
    this.participant.emit({ kind: "fault", by: peer, code, of });
    await this.sendSigned(peer, { type: "refuse", of, version, code });
  }

  /**
   * Sends this participant's stored channel state to a peer. If `reply` is true, the peer is requested to send its own
   * in return.
   */
  hello(peer: number, reply: boolean): void {
    const { agreed, pending, closing } = this.participant.record;
    this.send(peer, { type: "hello", agreed, pending, closing, reply });
  }
}
