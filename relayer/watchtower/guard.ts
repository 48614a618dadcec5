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

/** Most channels polled per step, and concurrently. */
const CHANNELS_PER_STEP = 128;
const CONCURRENT_POLLS = 8;
/** Polls per channel during one challenge time, independent of logs. */
const POLLS_PER_CHALLENGE = 4n;
/** Time for which a closed channel is kept: a reorg may reopen it. */
const FORGET_AFTER_MS = 3_600_000;

/** Drift of the wall clock that does not count as being set back. */
const CLOCK_STEP_MS = 1_000;

/** Delay from an answer to the next poll of its channel. */
const RETRY_MS = 5_000;

/** Reverts of answers that are not needed any more. */
const OVERTAKEN: ReadonlySet<RevertName<StateChannelsAbi>> = new Set([
  "WrongChannelPhase",
  "WindowOver",
  "StateNotNewer",
]);
const CHALLENGED = STATE_CHANNELS.getEvent("Challenged").topicHash;

/**
 * Answers stale challenges of one contract. Logs reveal challenges quickly. Polling each channel several times per
 * challenge time finds those that an endpoint omitted, and those from before the start. All state is read at final
 * blocks, so no single endpoint can hide or invent a challenge or a closed channel.
 */
export class ChannelGuard {
  /** Last block whose logs were read; undefined since the start. */
  private cursor: bigint | undefined;
  /** False after a failure to read logs, which is reported once. */
  private hasLogs = true;
  /** Signal of the current lease term. A new one means that another process may have been responsible meanwhile. */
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

  /** Polls the channels that are due. Does not wait for the answers that it sends. */
  async step(signal: AbortSignal): Promise<void> {
    const { store, clock, emit } = this.deps;
    const { reader, chainId } = this.chain;
    const block = await reader.finalized(signal);
    const { number } = block;
    const epoch = clock.now() - clock.monotonic();
    // Due times are wall-clock times: after the clock was set back, all channels must be polled again.
    if (this.term !== signal || epoch < this.epoch - CLOCK_STEP_MS) this.cursor = undefined;
    [this.term, this.epoch] = [signal, epoch];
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
  }

  /**
   * Makes the channels due that were challenged in blocks `from … to`; all of them if one page of logs does not cover
   * these blocks. Without logs each channel is polled at its due time.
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

  /** Resolves when no answer is pending. */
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
      // The block is final by then; a newer state is due on its own.
      .then(again)
      .catch(async (error: unknown) => {
        if (signal.aborted) return;
        emit({ kind: "failed", chainId, channelId, error, retryInMs: RETRY_MS });
        // If the store is unavailable, a later poll retries: there are several per challenge time.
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

/** True if no newer state counts any more. */
function hasEnded(view: ChannelView, timestamp: bigint): boolean {
  if (isPhase(view, "disputed")) return timestamp > view.deadline;
  return !isPhase(view, "open");
}
