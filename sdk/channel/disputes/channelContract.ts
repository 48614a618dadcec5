import type { Provider, Signer, TransactionReceipt } from "ethers";
import { TOKEN_TRANSFER_ERRORS } from "../../../protocol/abi/tokenTransferErrors";
import { GAME_REGISTRY } from "../../../protocol/abi/gameRegistry";
import {
  CHANNEL_BNB,
  CHANNEL_PHASE,
  channelId,
  initialState,
  packSignatures,
  type Channel,
  type ChannelState,
  type ChannelVenue,
  type SignedClose,
  type SignedState,
} from "../../../protocol/game/channel";
import { STATE_CHANNELS, type StateChannelsAbi } from "../../../protocol/abi/stateChannels";
import { addressOf } from "../../chain/addressOf";
import { ContractClient } from "../../chain/contractClient";
import { pause } from "../../chain/pause";
import { SdkError } from "../../errors";
import { ChannelLogs } from "./channelLogs";
import type { ChannelPhase, ChannelStatus } from "../channelStatus";

const PHASES = new Map(Object.entries(CHANNEL_PHASE).map(([name, number]) => [BigInt(number), name as ChannelPhase]));

/** Client of the `StateChannels` contract for one channel. The signer given to a method pays for its transaction. */
export class ChannelContract {
  readonly id: string;
  private readonly contract: ContractClient<StateChannelsAbi>;
  private readonly logs: ChannelLogs;

  constructor(
    readonly channel: Channel,
    readonly venue: ChannelVenue,
    provider: Provider,
    /** First block in which the channel may have been opened: earlier logs are not read. */
    fromBlock = 0,
  ) {
    this.id = channelId(channel, venue);
    this.contract = new ContractClient(venue.channels, STATE_CHANNELS, provider, [
      GAME_REGISTRY,
      TOKEN_TRANSFER_ERRORS,
    ]);
    this.logs = new ChannelLogs(this.id, this.contract, fromBlock, channel.challengeSeconds);
  }

  /**
   * Pays a participant's deposit from its account; a token must be approved first. The first deposit opens the channel.
   */
  deposit(account: Signer, participant: number): Promise<TransactionReceipt> {
    const { token, participants } = this.channel;
    const value = token === CHANNEL_BNB ? (participants[participant]?.deposit ?? 0n) : 0n;
    return this.contract.write(account, "deposit", [this.channel, participant], value);
  }

  /** Takes a deposit back before all have paid, which cancels the channel. */
  withdrawDeposit(account: Signer, participant: number): Promise<TransactionReceipt> {
    return this.contract.write(account, "withdrawDeposit", [this.channel, participant]);
  }

  close(sender: Signer, { version, balances, signatures }: SignedClose): Promise<TransactionReceipt> {
    return this.contract.write(sender, "close", [this.channel, version, balances, packSignatures(signatures)]);
  }

  /** Opens a dispute with the newest state signed by all. Callable from a participant's account or key. */
  challenge(sender: Signer, { state, signatures }: SignedState): Promise<TransactionReceipt> {
    return this.contract.write(sender, "challenge", [this.channel, state, packSignatures(signatures)]);
  }

  /** Submits a newer state than the disputed one. Callable by anyone. */
  answer(sender: Signer, { state, signatures }: SignedState): Promise<TransactionReceipt> {
    return this.contract.write(sender, "answer", [this.channel, state, packSignatures(signatures)]);
  }

  /** Plays a move on chain. Callable from the participant's account or key. */
  play(sender: Signer, disputed: ChannelState, participant: number, move: string): Promise<TransactionReceipt> {
    return this.contract.write(sender, "play", [this.channel, disputed, participant, move]);
  }

  expire(sender: Signer, disputed: ChannelState): Promise<TransactionReceipt> {
    return this.contract.write(sender, "expire", [this.channel, disputed]);
  }

  conclude(sender: Signer, disputed: ChannelState): Promise<TransactionReceipt> {
    return this.contract.write(sender, "conclude", [this.channel, disputed]);
  }

  /** Pays out an amount that the account could not receive when the channel closed. */
  async withdraw(account: Signer, to: string): Promise<TransactionReceipt> {
    return this.contract.write(account, "withdraw", [this.channel.token, await addressOf(to, this.contract.provider)]);
  }

  /** The amount that an account could not receive, kept until `withdraw`. */
  async owed(account: string): Promise<bigint> {
    return await this.contract.read("owed", [await addressOf(account, this.contract.provider), this.channel.token]);
  }

  async status(): Promise<ChannelStatus> {
    const raw = await this.contract.read("statusOf", [this.id]);
    const phase = PHASES.get(raw.phase);
    if (phase === undefined) throw new SdkError("CHAIN_FAILED", { context: { phase: raw.phase } });
    return { phase, version: raw.version, deadline: raw.deadline, end: raw.end, stateHash: raw.stateHash };
  }

  /**
   * Resolves to true once all have paid their deposits and the channel is open: signed states are worthless before, and
   * after a challenge. Resolves to false if it is in dispute, over or cancelled, or if the signal is aborted.
   */
  async opened(everyMs: number, signal: AbortSignal): Promise<boolean> {
    while (!signal.aborted) {
      const { phase } = await this.status();
      if (phase !== "none" && phase !== "funding") return phase === "open";
      await pause(everyMs, signal);
    }
    return false;
  }

  /** Timestamp of the latest block, in unix seconds. */
  time(): Promise<bigint> {
    return this.contract.time();
  }

  /** Finds the disputed state by its hash in the contract, at first among `known` ones. Throws STATE_UNKNOWN. */
  disputedState(status: ChannelStatus, known: readonly ChannelState[]): Promise<ChannelState> {
    return this.logs.disputedState(status, [...known, initialState(this.channel, this.venue)]);
  }

  /** Payouts by participant; undefined while the channel is open, or if its log is not found. */
  payouts(): Promise<readonly bigint[] | undefined> {
    return this.logs.payouts();
  }
}
