import { SigningKey, computeAddress, id } from "ethers";
import { fieldsOf } from "../../../protocol/contractAbi";
import {
  CHANNEL_BNB,
  CHANNEL_PHASE,
  channelDomain,
  channelId,
  initialState,
  stateDigest,
  type Channel,
  type ChannelState,
} from "../../../protocol/game/channel";
import { toJson } from "../../../runtime/json";
import { ContractRevert, RelayerError } from "../../../runtime/errors";
import type { ChainReader, LogPage, StateReader, TransactionOutcome, TxManager } from "../../../runtime/ports";
import { STATE_CHANNELS } from "../../../protocol/abi/stateChannels";
import type { WatchtowerEvent } from "../../../relayer/watchtower/watchtowerEvents";

export const VENUE = { chainId: 31_337n, channels: "0x00000000000000000000000000000000000000c5" } as const;

const keys = [0, 1].map((index) => new SigningKey(id(`watched ${index}`)));

export function sampleChannel(nonce: bigint, challengeSeconds = 3_600n): Channel {
  return {
    gameId: 1n,
    rules: "0x00000000000000000000000000000000000000a1",
    callGas: 1_000_000n,
    token: CHANNEL_BNB,
    participants: keys.map((key) => ({ account: computeAddress(key), signer: computeAddress(key), deposit: 100n })),
    challengeSeconds,
    lifeSeconds: 360_000n,
    nonce,
  };
}

export function sampleState(channel: Channel, version: bigint): ChannelState {
  return { ...initialState(channel, VENUE), version, balances: [150n, 50n] };
}

export function signaturesOf(state: ChannelState, signers = keys): string[] {
  return signers.map((key) => key.sign(stateDigest(state, channelDomain(VENUE))).compactSerialized);
}

/** The body of a player's submission. */
export function submission(channel: Channel, version: bigint): Record<string, unknown> {
  const state = sampleState(channel, version);
  const { channelId: _, ...rest } = state;
  return toJson({ chainId: VENUE.chainId, channel, state: rest, signatures: signaturesOf(state) }) as Record<
    string,
    unknown
  >;
}

interface OnChain {
  readonly phase: keyof typeof CHANNEL_PHASE;
  readonly version: bigint;
  readonly deadline: bigint;
}

const ZERO = `0x${"00".repeat(32)}`;

/** A simple model of one `StateChannels` contract, and its only sender. */
export class FakeChannels implements Pick<ChainReader, "chainId" | "finalized" | "logs" | "call" | "estimateGas"> {
  readonly chainId = VENUE.chainId;
  readonly address = "0x00000000000000000000000000000000000000E1";
  readonly sent: { readonly key: string; readonly data: string }[] = [];
  number = 100n;
  timestamp = 1_000_000n;
  /** True: an endpoint omits logs. */
  withholdsLogs = false;
  /** True: endpoints serve no logs at all, as BSC's own do. */
  rejectsLogs = false;
  /** Blocks of one page of logs. */
  logRange = 1_000n;
  /** Error with which the next answers fail, if set. */
  revert: string | undefined;
  calls = 0;
  /** Replaces the state of every channel that a single endpoint shows. */
  shown: OnChain | undefined;
  private readonly states = new Map<string, OnChain>();
  private logged: { readonly block: bigint; readonly id: string }[] = [];

  set(channel: Channel, state: Partial<OnChain> & Pick<OnChain, "phase">): void {
    this.states.set(channelId(channel, VENUE), { version: 0n, deadline: 0n, ...state });
  }

  get(channel: Channel): OnChain | undefined {
    return this.states.get(channelId(channel, VENUE));
  }

  challenge(channel: Channel, version: bigint): void {
    this.set(channel, { phase: "disputed", version, deadline: this.timestamp + channel.challengeSeconds });
    this.number += 1n;
    this.logged.push({ block: this.number, id: channelId(channel, VENUE) });
  }

  asReader(): ChainReader & StateReader {
    return this as unknown as ChainReader & StateReader;
  }

  async finalized() {
    return { number: this.number, hash: ZERO, parentHash: ZERO, stateRoot: ZERO, timestamp: this.timestamp };
  }

  async logs(query: Parameters<ChainReader["logs"]>[0]): Promise<LogPage> {
    if (this.rejectsLogs) throw new RelayerError("LOGS_INCOMPLETE", "limit exceeded", { retriable: true });
    const end = query.from + this.logRange - 1n;
    const to = end < query.to ? end : query.to;
    if (this.withholdsLogs) return { logs: [], to };
    const logs = this.logged
      .filter(({ block }) => block >= query.from && block <= to)
      .map(({ block, id: channel }, logIndex) => ({
        address: String(query.address),
        topics: [STATE_CHANNELS.getEvent("Challenged").topicHash, channel],
        data: "0x",
        blockNumber: block,
        blockHash: ZERO,
        transactionHash: ZERO,
        logIndex,
      }));
    return { logs, to };
  }

  async call(_to: string, data: string): Promise<string> {
    const [channel] = STATE_CHANNELS.decodeFunctionData("statusOf", data) as unknown as [string];
    return this.statusIn(this.shown ?? this.states.get(channel));
  }

  async callAt(_to: string, data: string): Promise<string> {
    this.calls += 1;
    const [channel] = STATE_CHANNELS.decodeFunctionData("statusOf", data) as unknown as [string];
    return this.statusIn(this.states.get(channel));
  }

  private statusIn(state: OnChain | undefined): string {
    const { phase, version, deadline } = state ?? { phase: "none", version: 0n, deadline: 0n };
    return STATE_CHANNELS.dynamic.encodeFunctionResult("statusOf", [
      [CHANNEL_PHASE[phase], 0, version, deadline, 0, ZERO],
    ]);
  }

  async estimateGas({ data }: { readonly data: string }): Promise<bigint> {
    if (this.revert !== undefined) throw new ContractRevert(this.revert, "reverted");
    const { id: channel, version } = this.decode(data);
    const known = this.states.get(channel);
    if (known?.phase !== "disputed" || known.version >= version) {
      throw new ContractRevert(
        STATE_CHANNELS.dynamic.encodeErrorResult("StateNotNewer", [version, known?.version ?? 0n]),
        "StateNotNewer",
      );
    }
    return 90_000n;
  }

  txManager(): TxManager {
    return {
      address: this.address,
      recover: async (signal) => signal,
      submit: async ({ key, data }): Promise<TransactionOutcome> => {
        this.sent.push({ key, data });
        const { id: channel, version } = this.decode(data);
        const known = this.states.get(channel);
        if (known !== undefined) this.states.set(channel, { ...known, version });
        return { hash: id(key), succeeded: true, blockNumber: this.number, gasUsed: 80_000n };
      },
    };
  }

  private decode(data: string): { readonly id: string; readonly version: bigint } {
    const [channel, state] = STATE_CHANNELS.decodeFunctionData("respond", data);
    const participants = channel.participants.map(fieldsOf);
    return { id: channelId({ ...fieldsOf(channel), participants }, VENUE), version: state.version };
  }
}

/** Kinds of the events, in order. */
export const kinds = (events: readonly WatchtowerEvent[]): string[] =>
  events.map(({ kind }) => kind).filter((kind) => kind !== "polled");
