import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { Target } from "../../protocol/crosschain/header";
import type { Log } from "../../runtime/log/log";
import type { Metrics } from "../../runtime/metrics/metrics";
import type { BodyReader, ChainReader, Clock, FactReader, StateReader } from "../../runtime/ports";
import type { Store } from "../store/store";

export type EvidenceReader = Pick<
  ChainReader,
  "blockMs" | "finalized" | "logs" | "call" | "cachedCall" | "estimateGas"
> &
  Pick<FactReader, "untilFinal"> &
  StateReader &
  BodyReader;

/** A configured chain and its gateway. */
export interface EvidenceChain extends Target {
  readonly reader: EvidenceReader;
  /** The address of the `Rollup` contract, if this chain has one. */
  readonly rollup: string | undefined;
}

/** The home chain, which holds the validators' collateral and is the only chain on which they can be slashed. */
export interface HomeChain extends EvidenceChain {
  readonly registry: string;
}

/** The dependencies that all parts of misbehavior detection share. */
export interface EvidenceDeps {
  readonly chains: readonly EvidenceChain[];
  /** Undefined if the home chain is not configured. Only equivocations are then detected. */
  readonly home: HomeChain | undefined;
  /** The lanes that this process watches. */
  readonly lanes: readonly LaneEnds[];
  /** The addresses of the signing keys that this process has. There are two during a key rotation. */
  readonly ownKeys: readonly string[];
  readonly store: Store;
  readonly clock: Clock;
  readonly log: Log;
  readonly metrics: Metrics;
}
