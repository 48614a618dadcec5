import type { FastifyInstance } from "fastify";
import type { RelayerConfig } from "../config/config";
import type { Log } from "../../runtime/log/log";
import type { Metrics } from "../../runtime/metrics/metrics";
import type { PeerList } from "./peerList";
import type {
  AttestationSigner,
  BlobReader,
  BodyReader,
  CertificateSigner,
  ChainReader,
  Clock,
  EpochReader,
  StateReader,
} from "../../runtime/ports";
import type { LeasedTxManager } from "../../runtime/txManager/leasedTxManager";
import type { Store } from "../store/store";

/** Reads one chain at blocks that are final. */
export type Reader = ChainReader & EpochReader & StateReader & BodyReader & BlobReader;

/** Everything that the roles of one process share. */
export interface Context {
  readonly config: RelayerConfig;
  readonly log: Log;
  readonly metrics: Metrics;
  readonly clock: Clock;
  readonly store: Store;
  readonly peers: PeerList;
  /** Absent if this process signs nothing. */
  readonly signer: (AttestationSigner & CertificateSigner) | undefined;
  /** By chain id, like `txManagers`. */
  readonly readers: ReadonlyMap<bigint, Reader>;
  /** Empty if sending is off. */
  readonly txManagers: ReadonlyMap<bigint, LeasedTxManager>;
}

/** A started role. Without it in the configuration, it may still serve what the store has. */
export interface Role {
  readonly name: string;
  /** Adds its routes to the HTTP API, which does not listen yet. */
  readonly routes?: (api: FastifyInstance) => void;
  /** Rejects with the reason if the role cannot serve at present. */
  readonly check?: () => Promise<void>;
  /** Works until `signal` aborts; rejects on an error that needs the operator. */
  readonly run: (signal: AbortSignal) => Promise<void>;
  readonly close?: () => Promise<void>;
}
