import { submitAttempt } from "../store/submitAttempt";
import { ContractRevert } from "../../runtime/errors";
import type { ChainReader, Clock, StateReader, TxManager, VerifiedBlock } from "../../runtime/ports";
import type { WatchedChannel } from "../store/repositories/channelRepository";
import type { Store } from "../store/store";
import { gasLimitFor } from "../../runtime/txManager/fees/gasLimit";
import { STATE_CHANNELS, type StateChannelsAbi } from "../../protocol/abi/stateChannels";
import { revertName, revertOf, type RevertName } from "../../runtime/chain/callResult";
import { isPhase, type ChannelView } from "./channelView";
import type { EmitWatchtower } from "./watchtowerEvents";
import { MAX_RESPONSES, viewChannel, type WatchedChain } from "./submissions";

/** Maximum number of channels polled in one step, and maximum number polled concurrently. */
const CHANNELS_PER_STEP = 128;
const CONCURRENT_POLLS = 8;
/** Number of times that each channel is polled per challenge period, regardless of event logs. */
const POLLS_PER_CHALLENGE = 4n;
/** How long a closed channel stays in the store, because a reorg may reopen it. */
const FORGET_AFTER_MS = 3_600_000;

/** Backward drift of the wall clock that is tolerated before the clock is considered to have been set back. */
const CLOCK_STEP_MS = 1_000;

/** Delay between sending a challenge response and polling its channel again. */
const RETRY_MS = 5_000;

/** Contract errors which mean that a challenge response is no longer needed. */
const OVERTAKEN: ReadonlySet<RevertName<StateChannelsAbi>> = new Set([
  "WrongChannelPhase",
  "WindowOver",
  "StateNotNewer",
]);
const CHALLENGED = STATE_CHANNELS.getEvent("Challenged").topicHash;

/**
 * Watches one `StateChannels` contract and responds to challenges that use an outdated channel state.
 *
 * Event logs reveal challenges quickly. Each channel is also polled several times per challenge period, which finds
 * challenges that an RPC endpoint omitted or that were made before startup. All state is read at finalized blocks, so
 * no single RPC endpoint can hide or invent a challenge or a closed channel.
 */
export class ChannelGuard {
  /** The last block whose logs were read, or undefined before the first step. */
  private cursor: bigint | undefined;
  /** False after reading logs has failed, so that consecutive failures are reported only once. */
  private hasLogs = true;
  /**
   * The abort signal of the current lease term. If it changes, another process may have been responsible for the
   * channels in between.
   */
  private term: AbortSignal | undefined;
  /** Wall clock minus monotonic clock at the last step; it decreases when the wall clock is set back. */
  private epoch = Number.NEGATIVE_INFINITY;
  private readonly responding = new Map<string, Promise<void>>();

  constructor(
    private readonly chain: WatchedChain & { readonly reader: ChainReader & StateReader },
    private readonly deps: {
      readonly txManager: TxManager;
      readonly store: Pick<Store, "channels" | "transactions">;
      readonly clock: Pick<Clock, "now" | "monotonic">;
      readonly emit: EmitWatchtower;
    },
  ) {}

  /**
   * Polls the channels that are due. Does not wait for the challenge responses that it sends.
   * @returns The block that it has processed, or undefined if more channels may be due.
   */
  async step(signal: AbortSignal): Promise<bigint | undefined> {
    const { store, clock, emit } = this.deps;
    const { reader, chainId } = this.chain;
    const block = await reader.finalized(signal);
    const { number } = block;
    const epoch = clock.now() - clock.monotonic();
    // Due times are wall-clock times: after the clock was set back, all channels must be polled again.
    if (this.term !== signal || epoch < this.epoch - CLOCK_STEP_MS) this.cursor = undefined;
    this.term = signal;
    this.epoch = epoch;
    if (this.cursor === undefined) {
      await store.channels.makeDue(this.chain);
      this.cursor = number;
    } else if (number > this.cursor) {
      await this.readChallenges(this.cursor + 1n, number, signal);
    }
    const due = await store.channels.due(this.chain, clock.now(), CHANNELS_PER_STEP);
    for (let at = 0; at < due.length; at += CONCURRENT_POLLS) {
      const some = due.slice(at, at + CONCURRENT_POLLS);
      await Promise.all(some.map((channel) => this.poll(channel, block, signal)));
    }
    emit({ kind: "polled", chainId, watched: await store.channels.count(this.chain) });
    return due.length === 0 ? number : undefined;
  }

  /**
   * Makes the channels that were challenged in blocks `from` to `to` due for a poll. If one page of logs does not cover
   * those blocks, all channels are made due. If logs are unavailable, each channel is still polled on its regular
   * schedule.
   */
  private async readChallenges(from: bigint, to: bigint, signal: AbortSignal): Promise<void> {
    const { store, emit } = this.deps;
    const { reader, channels: address, chainId } = this.chain;
    try {
      const page = await reader.logs({ address, topics: [CHALLENGED], from, to, attempt: 0 }, signal);
      if (page.to < to) await store.channels.makeDue(this.chain);
      else for (const { topics } of page.logs) await store.channels.makeDue(this.chain, topics[1]);
      this.cursor = to;
      this.hasLogs = true;
    } catch (error) {
      if (signal.aborted) throw error;
      if (this.hasLogs) emit({ kind: "failed", chainId, error });
      this.hasLogs = false;
    }
  }

  /** Resolves when no challenge response is pending. */
  async settled(): Promise<void> {
    while (this.responding.size > 0) await Promise.all(this.responding.values());
  }

  private async poll(channel: WatchedChannel, block: VerifiedBlock, signal: AbortSignal): Promise<void> {
    const { store, clock, emit } = this.deps;
    const { chainId, channels, reader } = this.chain;
    const { channelId, version } = channel;
    const view = await viewChannel(channels, channelId, (to, data) => reader.callAt(to, data, block, signal));
    const now = clock.now();
    const isStale = isPhase(view, "disputed") && view.version < version;
    const isOver = hasEnded(view, block.timestamp);
    if (isOver && channel.endedAt !== undefined && now - channel.endedAt >= FORGET_AFTER_MS) {
      await store.channels.forget(this.chain, channelId);
      emit({ kind: "forgotten", chainId, channelId });
      return;
    }
    if (isOver && isStale && channel.endedAt === undefined) {
      emit({ kind: "response_missed", chainId, channelId, disputed: view.version, version });
    }
    if (!isOver && isStale) this.startResponse(channel, view.version, signal);
    const checkAt = now + Number((channel.challengeSeconds * 1_000n) / POLLS_PER_CHALLENGE);
    await store.channels.recordPoll(this.chain, channel, {
      checkAt,
      endedAt: isOver ? (channel.endedAt ?? now) : undefined,
    });
  }

  private startResponse(channel: WatchedChannel, disputed: bigint, signal: AbortSignal): void {
    const { store, emit } = this.deps;
    const { chainId } = this.chain;
    const { channelId, version } = channel;
    if (this.responding.has(channelId)) return;
    if (channel.responses >= MAX_RESPONSES) {
      emit({ kind: "response_rejected", chainId, channelId, version, reason: "RESPONSE_LIMIT_REACHED" });
      return;
    }
    emit({ kind: "stale_challenge", chainId, channelId, disputed, version });
    const again = (): Promise<void> => {
      const checkAt = this.deps.clock.now() + RETRY_MS;
      return store.channels.recordPoll(this.chain, channel, { checkAt, endedAt: undefined });
    };
    const running = this.respond(channel, signal)
      // The response's block is final by then. Storing a newer state schedules its own poll.
      .then(again)
      .catch(async (error: unknown) => {
        if (signal.aborted) return;
        emit({ kind: "failed", chainId, channelId, error, retryInMs: RETRY_MS });
        // If the store is unavailable, a later poll retries, as there are several per challenge period.
        await again().catch(() => undefined);
      })
      .finally(() => this.responding.delete(channelId));
    this.responding.set(channelId, running);
  }

  /** Sends the stored state to the contract, unless that would revert. */
  private async respond({ channelId, version, response: data }: WatchedChannel, signal: AbortSignal): Promise<void> {
    const { txManager, store, emit } = this.deps;
    const { chainId, channels: to, reader } = this.chain;
    const gas = await reader.estimateGas({ from: txManager.address, to, data }, signal).catch(revertOf);
    if (gas instanceof ContractRevert) {
      const reason = revertName(STATE_CHANNELS, gas);
      if (!OVERTAKEN.has(reason)) emit({ kind: "response_rejected", chainId, channelId, version, reason });
      return;
    }
    const request = { chainId, key: `answer:${to}:${channelId}:${version}`, to, data, gasLimit: gasLimitFor(gas) };
    const { succeeded, hash } = await submitAttempt(store, txManager, request, signal);
    await store.channels.countResponse(this.chain, channelId);
    if (succeeded) emit({ kind: "responded", chainId, channelId, version, transactionHash: hash });
  }
}

/** Returns true if the contract no longer accepts a newer state for the channel. */
function hasEnded(view: ChannelView, timestamp: bigint): boolean {
  if (isPhase(view, "disputed")) return timestamp > view.deadline;
  return !isPhase(view, "open");
}
