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
import type { Args, FunctionName } from "../../../protocol/contractAbi";
import { addressOf } from "../../chain/addressOf";
import { ContractClient } from "../../chain/contractClient";
import { SdkError } from "../../errors";
import { sleep } from "../../sleep";
import { ChannelLogs } from "./channelLogs";
import type { ChannelPhase, ChannelStatus } from "../channelStatus";
import { withContracts } from "../../receivers/receiverRule";
import { checkReceiver } from "../../receivers/requireReceiver";

const PHASES = new Map(Object.entries(CHANNEL_PHASE).map(([name, number]) => [BigInt(number), name as ChannelPhase]));

/**
 * A client for one channel in the `StateChannels` contract. Use it to deposit and to read the channel's status. The
 * guard and `Dispute` call the methods for closing and disputes for you.
 *
 * Each write is sent and paid for by the signer that you pass, and resolves once it is mined. Methods throw
 * `CHAIN_REVERTED` if the contract reverts, `CHAIN_UNFUNDED` if the sender cannot pay for the transaction, and
 * `CHAIN_FAILED` if the RPC request fails.
 */
export class ChannelContract {
  /** The channel's ID. See `channelId`. */
  readonly id: string;
  private readonly contract: ContractClient<StateChannelsAbi>;
  private readonly logs: ChannelLogs;

  /** Creates a client. The channel does not have to exist on chain yet. */
  constructor(
    /** The terms of the channel. */
    readonly channel: Channel,
    /** The chain and the address of the contract. */
    readonly venue: ChannelVenue,
    provider: Provider,
    /** The earliest block in which the channel may have been created. Logs before it are not searched. */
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
   * Pays a participant's deposit. Approve the contract first if the deposit is in a token. The first deposit creates
   * the channel on chain, and the last one moves it to the `open` phase.
   *
   * @param account The participant's `account`.
   * @param participant The participant's player number.
   */
  deposit(account: Signer, participant: number): Promise<TransactionReceipt> {
    const { token, participants } = this.channel;
    const value = token === CHANNEL_BNB ? (participants[participant]?.deposit ?? 0n) : 0n;
    return this.contract.write(account, "deposit", [this.channel, participant], { value });
  }

  /** Takes back a deposit before all participants have paid. This cancels the channel permanently. */
  withdrawDeposit(account: Signer, participant: number): Promise<TransactionReceipt> {
    return this.contract.write(account, "withdrawDeposit", [this.channel, participant]);
  }

  /**
   * Closes the channel and pays out the final balances that all participants have signed. Anyone can call this, unless
   * a newer state is in dispute.
   */
  close(sender: Signer, { version, balances, signatures }: SignedClose): Promise<TransactionReceipt> {
    return this.settle(sender, "close", [this.channel, version, balances, packSignatures(signatures)]);
  }

  /**
   * Starts a dispute. Pass the latest state that all participants have signed. The sender must be a participant's
   * account or signing key.
   */
  challenge(sender: Signer, { state, signatures }: SignedState): Promise<TransactionReceipt> {
    return this.contract.write(sender, "challenge", [this.channel, state, packSignatures(signatures)]);
  }

  /** Replaces the disputed state with a newer one during the challenge period. Anyone can call this. */
  respond(sender: Signer, { state, signatures }: SignedState): Promise<TransactionReceipt> {
    return this.contract.write(sender, "respond", [this.channel, state, packSignatures(signatures)]);
  }

  /**
   * Makes a move on chain after the challenge period. If the move ends the round, the channel is paid out. The sender
   * must be the participant's account or signing key.
   *
   * @param disputed The current on-chain state, from `disputedState`.
   */
  play(sender: Signer, disputed: ChannelState, participant: number, move: string): Promise<TransactionReceipt> {
    return this.settle(sender, "play", [this.channel, disputed, participant, move]);
  }

  /**
   * Reports a missed on-chain move, so that the game's rules decide what happens. If the rules fail, the round's wagers
   * are refunded. Anyone can call this.
   *
   * @param disputed The current on-chain state, from `disputedState`.
   */
  expire(sender: Signer, disputed: ChannelState): Promise<TransactionReceipt> {
    return this.settle(sender, "expire", [this.channel, disputed]);
  }

  /**
   * Ends a dispute and pays out the channel. This is possible after the challenge period if no round is in progress,
   * the round is over or cannot be decided, or the time for on-chain moves has run out. Anyone can call this.
   *
   * @param disputed The current on-chain state, from `disputedState`.
   */
  conclude(sender: Signer, disputed: ChannelState): Promise<TransactionReceipt> {
    return this.settle(sender, "conclude", [this.channel, disputed]);
  }

  /**
   * Sends everything that the contract owes to `account` in the channel's token to the address or name `to`.
   *
   * @throws `NOT_A_RECEIVER` if `to` would lose the payment.
   */
  async withdraw(account: Signer, to: string): Promise<TransactionReceipt> {
    const { address, provider: chain } = this.contract;
    const { token } = this.channel;
    const receiver = await addressOf(to, chain);
    await checkReceiver(receiver, { chain, contracts: withContracts({ StateChannels: address, token }) });
    return this.contract.write(account, "withdraw", [token, receiver]);
  }

  /**
   * Returns the amount of the channel's token that the contract holds for an address or name because a payout to it
   * failed. This is a total over all channels. Collect it with `withdraw`.
   */
  async owed(account: string): Promise<bigint> {
    return await this.contract.read("owed", [await addressOf(account, this.contract.provider), this.channel.token]);
  }

  /** Reads the channel's current status from the contract. */
  async status(): Promise<ChannelStatus> {
    const raw = await this.contract.read("statusOf", [this.id]);
    const phase = PHASES.get(raw.phase);
    if (phase === undefined) throw new SdkError("CHAIN_FAILED", { context: { phase: raw.phase } });
    return { phase, version: raw.version, deadline: raw.deadline, end: raw.end, stateHash: raw.stateHash };
  }

  /**
   * Waits until all participants have deposited. Signed states cannot be enforced before that, and states must not be
   * signed after a challenge.
   *
   * @param everyMs The polling interval, in milliseconds.
   * @returns True if the channel is open. False if it is in dispute, closed or cancelled, or if `signal` was aborted.
   */
  async opened(everyMs: number, signal: AbortSignal): Promise<boolean> {
    while (!signal.aborted) {
      const { phase } = await this.status();
      if (phase !== "none" && phase !== "funding") return phase === "open";
      await sleep(everyMs, signal);
    }
    return false;
  }

  /** Returns the timestamp of the latest block, in Unix seconds. */
  time(): Promise<bigint> {
    return this.contract.time();
  }

  /**
   * Finds the state that matches `status.stateHash`, because the contract stores only the hash.
   *
   * @param known Candidate states to try first, before the chain's logs or receipts are searched.
   * @throws `STATE_UNKNOWN` if the state cannot be found.
   */
  disputedState(status: ChannelStatus, known: readonly ChannelState[]): Promise<ChannelState> {
    return this.logs.disputedState(status, [...known, initialState(this.channel, this.venue)]);
  }

  /** Returns the final payouts in player order, or `undefined` if the channel is not closed or its log is not found. */
  payouts(): Promise<readonly bigint[] | undefined> {
    return this.logs.payouts();
  }

  /** Sends a call that can pay out the channel, with enough gas that no participant can make it revert. */
  private settle<Name extends FunctionName<StateChannelsAbi>>(
    sender: Signer,
    method: Name,
    args: Args<StateChannelsAbi, Name>,
  ): Promise<TransactionReceipt> {
    return this.contract.write(sender, method, args, { recipients: this.channel.participants.length });
  }
}
