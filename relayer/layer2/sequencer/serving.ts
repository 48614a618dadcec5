import { Notifier } from "../../../runtime/async/notifier";
import type { RecoveredState } from "./recovery/recovery";
import type { Leadership } from "./recovery/leadership";
import { rejected, type RejectedTransaction } from "./rejections";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";

/** The state that the sequencer's loops share, and whether clients may use it. */
export class Serving {
  /** Undefined unless the process has recovered as the leader. */
  recovered: RecoveredState | undefined;
  /** True once the process is stopping, and posts what it has acknowledged. */
  isDraining = false;
  /** The period in which game moves are halted, as last read from L1. */
  halt = NO_HALT;
  /** Wakes the execution loop when there may be work to do. */
  readonly notifier = new Notifier();

  /** @param maxUnposted The number of unposted batches at which no transaction is accepted. */
  constructor(
    private readonly leadership: Pick<Leadership, "isLeader">,
    private readonly maxUnposted: number,
  ) {}

  /** Returns the recovered state if clients may see it. */
  served(): RecoveredState | undefined {
    return this.leadership.isLeader && !this.isDraining ? this.recovered : undefined;
  }

  /** Returns the reason why no transaction is accepted now. An open batch accepts them even without layer 1. */
  whyClosed(): RejectedTransaction | undefined {
    const { recovered } = this;
    const needsLayer1 = recovered?.engine.open === undefined || this.isFull();
    if (needsLayer1 && recovered?.nextHeader.isUnavailable === true) return rejected("L1_UNAVAILABLE");
    return this.isFull() ? rejected("BUSY") : undefined;
  }

  isFull(): boolean {
    return (this.served()?.batcher.unposted ?? Infinity) >= this.maxUnposted;
  }
}
