import type { RulesSource } from "../../../sdk/rules/rulesExecutor";
import type { LogStore } from "./storage/logPort";
import type { Change } from "./execution/draft";
import type { MempoolLimits } from "./intake/mempool";
import type { SignatureRecovery } from "../signatures/signatureBatch";
import type { FundsSource, StakeSource } from "./sequencerPorts";
import type { QuotaTerms } from "./quotas/quotas";
import type { Receipt } from "./execution/receipts";
import type { RecoveryDeps } from "./recovery/recovery";
import type { SealerOptions } from "./sealer";

export interface SequencerOptions extends SealerOptions {
  readonly mempool: MempoolLimits;
  readonly quotas: QuotaTerms;
  /** Maximum wager at a fast table, by asset. The limit is 0 for assets that are not listed. */
  readonly fastStakes: ReadonlyMap<number, bigint>;
  /** If false, no seat is taken at a table with a wager. The default is true. */
  readonly wagers?: boolean | undefined;
  /** Maximum number of receipts cached in memory. */
  readonly receipts: number;
  /** If true, timeouts run only while `probed` reports that players can reach the sequencer. */
  readonly isProbed: boolean;
  /** Time after which an unfinished write to the log or step of the execution counts as an outage. */
  readonly stallMs: number;
}

export interface SequencerDeps extends RecoveryDeps {
  readonly logs: LogStore;
  readonly recovery: SignatureRecovery;
  readonly stakes: StakeSource;
  readonly funds: FundsSource;
  /** Loads games' rules for the table policy. Execution calls them through `rules`. */
  readonly codes: RulesSource;
  /** Whether to post batches to L1. If false, batches are only sealed. */
  readonly send: boolean;
  /** The follower in the same process, which provides the proofs for withdrawals. */
  readonly follower?: { readonly isFailing: boolean };
}

/** An update for subscribers, published once its content is durably stored. */
export interface SequencerNotification {
  readonly receipts: readonly Receipt[];
  readonly changes: readonly Change[];
}
