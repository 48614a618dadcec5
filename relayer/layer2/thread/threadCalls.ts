import type { Certificate } from "../../../protocol/layer2/batches/certificate";
import type { ChainConfig, RelayerConfig, RollupConfig } from "../../config/config";
import type { PackedError } from "../../../runtime/threads/packedError";
import type { ChainReader, StateReader } from "../../../runtime/ports";
import type { EndpointEvent } from "../../../runtime/chain/endpoints/endpointPool";
import type { Checkpoints } from "../replica/checkpoints";
import type { RollupProgress } from "../follower/nodeMessages";
import type { FollowerEvent } from "../follower/followerEvents";
import type { Layer2Store } from "../layer2Store";
import type { SendText } from "../sequencer/api/layer2Socket";
import type { SocketHandler } from "../../../runtime/http/socketServer";
import type { SequencerEvent } from "../sequencer/sequencerEvents";
import type { ForwardedResponse, ForwardedRequest } from "./forwardRequests";
import type { TxManagerCalls } from "./remoteTxManager";

/** Functions of the chain's reader that the main thread answers: it knows which blocks are final. */
export const READS = [
  "finalized",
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

/** Settings of layer 2's thread. They contain no key. */
export interface Layer2Settings extends Pick<RelayerConfig, "roles" | "api" | "peers"> {
  readonly rollup: RollupConfig;
  readonly chain: ChainConfig;
  /** Address of the attestation key; undefined if the process signs nothing. */
  readonly signer: string | undefined;
  /** Address of the sending account; undefined if sending is off. */
  readonly sender: string | undefined;
}

/** Functions that the main thread offers to layer 2's. */
export type MainCalls = Pick<ChainReader & StateReader, (typeof READS)[number]> &
  Layer2Store["rollup"] &
  Layer2Store["transactions"] &
  TxManagerCalls & {
    readonly signCertificate: (certificate: Certificate) => Promise<unknown>;
    readonly rollupEvent: (event: FollowerEvent, error?: PackedError) => void;
    readonly sequencerEvent: (event: SequencerEvent, error?: PackedError) => void;
    readonly endpointEvent: (event: EndpointEvent) => void;
    readonly checkpoint: Checkpoints["checkpoint"];
    readonly sendToSockets: SendText;
    readonly logError: (error: PackedError, message: string) => void;
  };

/** Functions that layer 2's thread offers to the main one. */
export type ThreadCalls = {
  /** Opens the state and assembles the roles. */
  readonly open: (signal: AbortSignal) => Promise<void>;
  /** Works until `signal` aborts; rejects on an error that needs the operator. */
  readonly run: (signal: AbortSignal) => Promise<void>;
  /** Ends the roles, and saves and closes their state. */
  readonly close: (signal: AbortSignal) => Promise<void>;
  /** Ends the thread. */
  readonly exit: () => void;
  /** Rejects with the reason if the sequencer takes no transactions. */
  readonly check: (signal: AbortSignal) => Promise<void>;
  readonly progress: (signal: AbortSignal) => RollupProgress | undefined;
  /** Replaces the peers that the registry names. */
  readonly announce: (peerUrls: readonly string[]) => void;
  /** This and the next two are for a sequencer only. */
  readonly request: (request: ForwardedRequest) => Promise<ForwardedResponse>;
  readonly socketMessage: SocketHandler["received"];
  readonly socketClosed: SocketHandler["closed"];
};
