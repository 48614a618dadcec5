import type { Certificate } from "../../../protocol/layer2/batches/certificate";
import type { ChainConfig, RelayerConfig, RollupConfig } from "../../config/config";
import type { PackedError } from "../../../runtime/threads/packedError";
import type { ChainReader, FactReader, StateReader } from "../../../runtime/ports";
import type { EndpointEvent } from "../../../runtime/chain/endpoints/endpointPool";
import type { RollupProgress } from "../follower/nodeMessages";
import type { FollowerEvent } from "../follower/followerEvents";
import type { Layer2Store } from "../layer2Store";
import type { SendText } from "../sequencer/api/layer2Socket";
import type { SocketHandler } from "../../../runtime/http/socketServer";
import type { SequencerHealth } from "../probe/outageMonitor";
import type { SenderState } from "../sequencer/duties";
import type { SequencerEvent } from "../sequencer/sequencerEvents";
import type { ForwardedRequest, ForwardedResponse } from "../sequencer/api/router";
import type { TxManagerCalls } from "./remoteTxManager";

/** The chain reader functions that are executed in the main thread, because it tracks which blocks are finalized. */
export const READS = [
  "finalized",
  "untilFinal",
  "block",
  "timestampOf",
  "laneState",
  "logs",
  "call",
  "cachedCall",
  "estimateGas",
  "callAt",
  "codeAt",
] as const;

/** The functions that are called for every request or move. See `Batching`. */
export const BATCHED = ["request", "socketMessage", "socketClosed", "sendToSockets", "acceptedEvent"] as const;

/** Settings passed to the L2 thread. They contain no private keys. */
export interface Layer2Settings extends Pick<RelayerConfig, "roles" | "api" | "peers"> {
  readonly rollup: RollupConfig;
  readonly chain: ChainConfig;
  /** The addresses of the signing keys. Empty if this process signs nothing. */
  readonly signers: readonly string[];
  /** Address of the sending account; undefined if sending is off. */
  readonly sender: string | undefined;
  /** The key with which the sequencer responds to this process's probe. */
  readonly probeKey: string;
}

/** Functions that the main thread exposes to the L2 thread. */
export type MainCalls = Pick<ChainReader & FactReader & StateReader, (typeof READS)[number]> &
  Layer2Store["rollup"] &
  Layer2Store["retention"] &
  Layer2Store["transactions"] &
  TxManagerCalls & {
    readonly signCertificate: (signer: string, certificate: Certificate, signal: AbortSignal) => Promise<unknown>;
    readonly rollupEvent: (event: FollowerEvent, error?: PackedError) => void;
    readonly sequencerEvent: (event: SequencerEvent, error?: PackedError) => void;
    /** Like `sequencerEvent`, for the one event that follows every flush of the log. */
    readonly acceptedEvent: (event: SequencerEvent) => void;
    readonly endpointEvent: (event: EndpointEvent) => void;
    readonly sendToSockets: SendText;
    readonly logError: (error: PackedError, message: string) => void;
  };

/** Functions that the L2 thread exposes to the main thread. */
export type ThreadCalls = {
  /** Opens the state and assembles the roles. */
  readonly open: (signal: AbortSignal) => Promise<void>;
  /** Runs the roles until `signal` aborts. Rejects on an error that requires operator action. */
  readonly run: (signal: AbortSignal) => Promise<void>;
  /** Hands over to a standby, or posts the open batch (see `Sequencer.drain`). It needs a sequencer. */
  readonly drain: (signal: AbortSignal) => Promise<void>;
  /** Ends the roles, and saves and closes their state. */
  readonly close: (signal: AbortSignal) => Promise<void>;
  /** Rejects with the reason if the sequencer neither accepts transactions nor is a ready standby. */
  readonly check: (signal: AbortSignal) => Promise<void>;
  /** Passes on the result of a probe and the state of the posting account. It needs a sequencer. */
  readonly probed: (hasSucceeded: boolean, sender: SenderState, signal: AbortSignal) => SequencerHealth;
  readonly progress: (signal: AbortSignal) => RollupProgress | undefined;
  /** Returns the number of the last final block that the follower has processed, or undefined before the first. */
  readonly followedBlock: (signal: AbortSignal) => bigint | undefined;
  /** Replaces the list of peer URLs obtained from the validator registry. */
  readonly announce: (peerUrls: readonly string[]) => void;
  /**
   * Handles a forwarded HTTP request. `request`, `socketMessage` and `socketClosed` are available only if the thread
   * runs a sequencer.
   */
  readonly request: (request: ForwardedRequest) => Promise<ForwardedResponse>;
  /** Resolves when the thread has read all earlier messages and has given its other work a turn. */
  readonly catchUp: () => Promise<void>;
  readonly socketMessage: SocketHandler["received"];
  readonly socketClosed: SocketHandler["closed"];
};
