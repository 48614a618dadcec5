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
  FactReader,
  StateReader,
} from "../../runtime/ports";
import type { Key } from "../../runtime/signers/openKey";
import type { SignerMonitor } from "../../runtime/signers/signerMonitor";
import type { LeasedTxManager } from "../../runtime/txManager/leasedTxManager";
import type { Store } from "../store/store";

/** Reads one chain at finalized blocks. */
export type Reader = ChainReader & EpochReader & FactReader & StateReader & BodyReader & BlobReader;

/** Everything that the roles of one process share. */
export interface Context {
  readonly config: RelayerConfig;
  readonly log: Log;
  readonly metrics: Metrics;
  readonly clock: Clock;
  readonly store: Store;
  readonly peers: PeerList;
  /** The keys of the settings `signer` and `nextSigner`, in that order. Empty if this process signs nothing. */
  readonly signers: readonly (AttestationSigner & CertificateSigner)[];
  /** The key of the sender account. Send transactions only through `txManagers`, which assign the nonces. */
  readonly senderKey: Key | undefined;
  readonly signerMonitor: SignerMonitor;
  /** Chain readers by chain ID. */
  readonly readers: ReadonlyMap<bigint, Reader>;
  /** Transaction managers by chain ID. Empty if sending is disabled. */
  readonly txManagers: ReadonlyMap<bigint, LeasedTxManager>;
}

/** A started relayer role. A role that is disabled in the configuration may still serve data from the store. */
export interface Role {
  readonly name: string;
  /** Registers the role's routes. Called before the HTTP API starts listening. */
  readonly routes?: (api: FastifyInstance) => void;
  /** Rejects with the reason if the role cannot serve at present. */
  readonly check?: () => Promise<void>;
  /** Runs the role until `signal` aborts. Rejects on an error that requires operator action. */
  readonly run: (signal: AbortSignal) => Promise<void>;
  /** Finishes urgent work after SIGTERM, while the other roles and the transaction managers are still running. */
  readonly beforeStop?: (signal: AbortSignal) => Promise<void>;
  readonly close?: () => Promise<void>;
}
