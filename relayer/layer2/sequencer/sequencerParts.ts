import type { SourceLimit } from "./quotas/source";
import type { InFlight } from "./intake/inFlight";
import type { Intake, Candidate } from "./intake/intake";
import type { Mempool } from "./intake/mempool";
import type { PostingFunds } from "./quotas/postingFunds";
import type { Quotas } from "./quotas/quotas";
import type { Progress, Receipts } from "./execution/receipts";
import type { Leadership } from "./recovery/leadership";
import type { DutyChecks } from "./recovery/dutyChecks";
import type { Sealer } from "./sealer";
import type { SequencerDeps, SequencerNotification, SequencerOptions } from "./sequencerOptions";
import type { Serving } from "./serving";
import type { SequencerHealth } from "./health";
import type { Steps } from "./steps";

/** The objects that the loops of one sequencer share. */
export interface SequencerParts {
  readonly options: SequencerOptions;
  readonly deps: SequencerDeps;
  readonly serving: Serving;
  readonly leadership: Leadership;
  readonly health: SequencerHealth;
  readonly checks: DutyChecks;
  readonly steps: Steps;
  readonly sealer: Sealer;
  readonly mempool: Mempool<Candidate>;
  readonly inFlight: InFlight;
  readonly intake: Intake;
  readonly quotas: Quotas;
  readonly funds: PostingFunds;
  readonly searches: SourceLimit;
  readonly receipts: Receipts;
  readonly progress: Progress;
  publish(notification: SequencerNotification): void;
}
