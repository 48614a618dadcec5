import {
  channelDomain,
  channelId,
  closeDigest,
  stateDigest,
  type Channel,
  type ChannelState,
  type ChannelVenue,
  type SignedClose,
  type SignedState,
} from "../../../protocol/game/channel";
import { balancesFault, stateFault } from "../../../protocol/game/channelFault";
import type { Signatures } from "../../keys/channelKey";
import { messageDigest, type SignedMessage, type UnsignedMessage } from "./channelMessages";

/**
 * Computes the digests of one channel and verifies the participants' signatures, in exactly the same way as the
 * `StateChannels` contract.
 */
export class ChannelChecks {
  readonly id: string;
  private readonly domain: string;
  /** The participants' signer addresses in player order, in lowercase. */
  private readonly signers: readonly string[];
  /**
   * A cache of state digests. Each digest is needed once to sign its state, and again for every signature that is
   * received.
   */
  private readonly digests = new WeakMap<ChannelState, string>();

  constructor(
    private readonly channel: Channel,
    private readonly venue: ChannelVenue,
    private readonly signatures: Signatures,
  ) {
    this.id = channelId(channel, venue);
    this.domain = channelDomain(venue);
    this.signers = channel.participants.map(({ signer }) => signer.toLowerCase());
  }

  stateDigest(state: ChannelState): string {
    const known = this.digests.get(state);
    if (known !== undefined) return known;
    const digest = stateDigest(state, this.domain);
    this.digests.set(state, digest);
    return digest;
  }

  closeDigest({ version, balances }: Pick<SignedClose, "version" | "balances">): string {
    return closeDigest(this.id, version, balances, this.domain);
  }

  messageDigest(message: UnsignedMessage): string {
    return messageDigest(this.id, message);
  }

  isSignature(participant: number, digest: string, signature: string | null | undefined): boolean {
    const signer = this.signers[participant];
    if (signer === undefined || typeof signature !== "string") return false;
    return this.signatures.recover(digest, signature)?.toLowerCase() === signer;
  }

  isCloseSignature(
    participant: number,
    close: Pick<SignedClose, "version" | "balances">,
    given: string | null | undefined,
  ): boolean {
    if (balancesFault(this.channel, close.balances, 0n) !== undefined) return false;
    return this.isSignature(participant, this.closeDigest(close), given);
  }

  /** True if the state is well formed, so that the contract would accept it once all participants have signed it. */
  isState(state: ChannelState): boolean {
    return stateFault(this.channel, this.venue, state) === undefined;
  }

  isSignedByAll({ state, signatures }: SignedState): boolean {
    if (signatures.length !== this.channel.participants.length || !this.isState(state)) return false;
    const digest = this.stateDigest(state);
    return signatures.every((signature, index) => this.isSignature(index, digest, signature));
  }

  isSender(peer: number, message: SignedMessage): boolean {
    return this.isSignature(peer, this.messageDigest(message), message.signature);
  }
}
