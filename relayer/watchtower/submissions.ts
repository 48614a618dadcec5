import {
  channelDomain,
  channelId,
  packSignatures,
  stateDigest,
  type Channel,
  type ChannelState,
} from "../../protocol/game/channel";
import { channelFault, signaturesFault, stateFault } from "../../protocol/game/channelFault";
import { HttpError, notFound, parseRequest } from "../../runtime/http/httpError";
import type { ChainReader, Clock } from "../../runtime/ports";
import type { Store } from "../store/store";
import { STATE_CHANNELS } from "../../protocol/abi/stateChannels";
import { isPhase, phaseName, type ChannelView } from "./channelView";
import type { EmitWatchtower } from "./watchtowerEvents";
import { RateLimit } from "../../runtime/http/rateLimit";
import { storedStateQuery, submissionCodec, type Submission } from "./submissionMessages";

/** Rate limit on submissions per IP address: the sustained rate per second and the burst size. */
const PER_SECOND = 20;
const BURST = 40;
/** Maximum number of watched channels per contract. */
const MAX_CHANNELS = 10_000;
/**
 * Maximum number of challenge responses per channel. An honest player needs two if their newest state arrives after the
 * first response. Without a limit, colluding participants could make this operator pay for any number of responses.
 */
export const MAX_RESPONSES = 3;

/** The `StateChannels` contract of one chain. */
export interface WatchedChain {
  readonly chainId: bigint;
  readonly channels: string;
  readonly reader: Pick<ChainReader, "call">;
}

export interface StoredVersion {
  readonly channelId: string;
  readonly version: bigint;
}

/** Reads a channel's status from its contract. */
export async function viewChannel(
  channels: string,
  id: string,
  call: (to: string, data: string) => Promise<string>,
): Promise<ChannelView> {
  const response = await call(channels, STATE_CHANNELS.encodeFunctionData("statusOf", [id]));
  return STATE_CHANNELS.decodeReturned("statusOf", response);
}

/**
 * Accepts the newest state of a channel from any client. It must be signed by all participants, its channel must be
 * funded on chain, and it must be newer than the stored one.
 */
export class Submissions {
  private readonly rate: RateLimit;

  constructor(
    private readonly chains: ReadonlyMap<bigint, WatchedChain>,
    private readonly deps: {
      readonly store: Pick<Store, "channels">;
      readonly clock: Pick<Clock, "now" | "monotonic">;
      readonly emit: EmitWatchtower;
      readonly maxChannels?: number;
      /** Returns true if a watchtower is running for the chain. Absent if this process is itself the watchtower. */
      readonly isGuarded?: (chainId: bigint) => Promise<boolean>;
    },
  ) {
    this.rate = new RateLimit(PER_SECOND, BURST, deps.clock);
  }

  /**
   * Validates and stores a submitted channel state. The state is durably stored when the promise resolves.
   * @throws An `HttpError` if the state is rejected.
   */
  async submit(body: unknown, from: string, signal: AbortSignal): Promise<StoredVersion> {
    try {
      if (!this.rate.allows(from)) {
        throw new HttpError(
          429,
          "TOO_MANY_REQUESTS",
          `Each IP address can submit at most ${PER_SECOND} states per second.`,
        );
      }
      return await this.accept(parseRequest(submissionCodec, body), signal);
    } catch (error) {
      if (error instanceof HttpError) {
        this.deps.emit({ kind: "state_rejected", code: error.code, message: error.message });
      }
      throw error;
    }
  }

  /** Returns the stored version of a channel. */
  async storedState(query: unknown): Promise<StoredVersion> {
    const { chainId, channelId: id } = parseRequest(storedStateQuery, query);
    const found = await this.deps.store.channels.find(this.chainOf(chainId), id);
    if (found === undefined) throw notFound("STATE_NOT_FOUND", "This watchtower has no state for this channel.");
    return { channelId: found.channelId, version: found.version };
  }

  private async accept(
    { chainId, channel, state: given, signatures }: Submission,
    signal: AbortSignal,
  ): Promise<StoredVersion> {
    const { store, clock, emit } = this.deps;
    const chain = this.chainOf(chainId);
    const id = channelId(channel, chain);
    const state: ChannelState = { channelId: id, ...given };
    const { version } = state;
    if (version === 0n) {
      throw new HttpError(
        422,
        "NOTHING_TO_KEEP",
        "Version 0 is the initial state. It needs no signatures, so the watchtower does not store it.",
      );
    }
    throwIfFault(channelFault(channel) ?? stateFault(channel, chain, state));

    const known = await store.channels.find(chain, id);
    if (known !== undefined && known.version > version) {
      throw new HttpError(
        409,
        "STATE_NOT_NEWER",
        `The watchtower already has version ${known.version} of this channel.`,
      );
    }
    if (known !== undefined && known.responses >= MAX_RESPONSES) {
      const message =
        `The watchtower has already responded ${known.responses} times for this channel. Respond to further ` +
        `challenges yourself.`;
      throw new HttpError(409, "RESPONSE_LIMIT_REACHED", message);
    }
    const max = this.deps.maxChannels ?? MAX_CHANNELS;
    if (known === undefined && (await store.channels.count(chain)) >= max) {
      throw new HttpError(
        503,
        "WATCHTOWER_FULL",
        `This watchtower has reached its limit of ${max} channels. Use another watchtower.`,
      );
    }
    throwIfFault(signaturesFault(channel, stateDigest(state, channelDomain(chain)), signatures));
    await this.requireGuard(chainId);
    // The same state was submitted before: the response may have been lost.
    if (known?.version === version) return { channelId: id, version };
    if (known === undefined || known.endedAt !== undefined) await this.requireOpen(chain, id, version, signal);

    const response = encodeResponse(channel, state, signatures);
    const { challengeSeconds } = channel;
    const wasStored = await store.channels.keep(
      chain,
      { channelId: id, version, challengeSeconds, response },
      clock.now(),
    );
    if (!wasStored) {
      throw new HttpError(409, "STATE_NOT_NEWER", "A newer state of this channel was submitted at the same time.");
    }
    emit({ kind: "state_stored", chainId, channelId: id, version });
    return { channelId: id, version };
  }

  /**
   * Rejects if no watchtower is running, because players rely on an accepted state being used to respond to challenges.
   */
  private async requireGuard(chainId: bigint): Promise<void> {
    const { isGuarded } = this.deps;
    if (isGuarded === undefined || (await isGuarded(chainId))) return;
    throw new HttpError(
      503,
      "NO_WATCHTOWER",
      "No watchtower is currently running for this chain on this server. Use another watchtower.",
    );
  }

  /** Rejects unless the channel is funded on chain and the contract would still accept the given state version. */
  private async requireOpen(chain: WatchedChain, id: string, version: bigint, signal: AbortSignal): Promise<void> {
    const view = await viewChannel(chain.channels, id, (to, data) => chain.reader.call(to, data, signal));
    const now = BigInt(Math.floor(this.deps.clock.now() / 1_000));
    const isInTime = isPhase(view, "disputed") && view.version < version && now <= view.deadline;
    if (isPhase(view, "open") || isInTime) return;
    throw new HttpError(
      409,
      "CHANNEL_NOT_OPEN",
      `The channel is ${phaseName(view)} on chain, so a new state would have no effect.`,
    );
  }

  private chainOf(chainId: bigint): WatchedChain {
    const chain = this.chains.get(chainId);
    if (chain === undefined) {
      throw notFound("UNKNOWN_CHAIN", `This watchtower does not watch channels on chain ${chainId}.`);
    }
    return chain;
  }
}

function throwIfFault(fault: string | undefined): void {
  if (fault !== undefined) throw new HttpError(422, "STATE_REJECTED", `The contract would reject this state: ${fault}`);
}

/** Encodes the call that responds to a stale challenge. */
export function encodeResponse(channel: Channel, state: ChannelState, signatures: readonly string[]): string {
  return STATE_CHANNELS.encodeFunctionData("respond", [channel, state, packSignatures(signatures)]);
}
