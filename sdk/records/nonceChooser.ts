import { setTimeout as delay } from "node:timers/promises";
import type { Provider } from "ethers";
import { counted } from "../../protocol/counted";
import { nonceAt } from "../chain/freshReads";
import { holdsNonce, type OtherRecord } from "./otherRecords";
import { RecordError } from "./recordError";
import { isKnown, type InFlight } from "../chain/broadcaster";
import type { Fees } from "../chain/fees";

/** The number of polls for which a command waits for a pending transaction. With polls of 500 ms, they take 10 s. */
const PATIENCE_POLLS = 20;

export interface ChosenNonce {
  readonly nonce: number;
  /** Whose pending transaction the next one may replace: another command's, or one that `--nonce` names. */
  readonly replaces?: "recorded" | "named";
  /** The fees of the recorded transaction that is pending with this nonce. */
  readonly rivalFees?: Fees | undefined;
  /** True if pending transactions were mined first, so that an earlier simulation is out of date. */
  readonly hasWaited?: boolean;
}

interface Counts {
  readonly mined: number;
  readonly pending: number;
}

/** Chooses the nonces of one command, starting from the account's mined nonce. It needs Node. */
export class NonceChooser {
  /** A node behind a load balancer may not have seen the command's last transaction yet. */
  private lowest = 0;
  private stuckNonce: number | undefined;
  private pinnedNonce: number | undefined;

  /** @param named The value of `--nonce`, which applies to the first transaction that the command has not recorded. */
  constructor(
    private readonly provider: Provider,
    private readonly account: string,
    private named: number | undefined,
    private readonly options: { readonly pollMs: number; readonly say?: ((line: string) => void) | undefined },
  ) {}

  /** Notes that a transaction was mined with this nonce. */
  use(nonce: number): void {
    this.lowest = nonce + 1;
    this.pinnedNonce = undefined;
    if (this.named !== undefined && this.named <= nonce) this.named = undefined;
  }

  /** Requires the next transaction to have this nonce, so that it excludes one that was signed earlier. */
  pin(nonce: number): void {
    this.pinnedNonce = nonce;
  }

  /**
   * Returns the nonce for the next transaction. It waits briefly for pending ones, and says what it does about them.
   * @throws `RecordError` if `--nonce` does not fit, or if a transaction without a record is stuck.
   */
  async next(others: readonly OtherRecord[]): Promise<ChosenNonce> {
    const first = await this.counts();
    if (this.named !== undefined) return this.atNamed(this.named, first);
    const hasWaited = first.pending > first.mined;
    const { mined, pending } = hasWaited && first.mined !== this.stuckNonce ? await this.waitBriefly(first) : first;
    if (this.pinnedNonce !== undefined && mined > this.pinnedNonce) {
      throw new RecordError(
        `The nonce ${this.pinnedNonce} has just been used, so nothing was sent. Run this command again.`,
      );
    }
    const holders = others.filter((other) => holdsNonce(other, mined));
    if (pending === mined) return { nonce: mined, hasWaited, ...(holders.length > 0 && { replaces: "recorded" }) };
    for (const { command, steps } of holders) {
      const transaction = steps.at(-1)?.transaction as InFlight;
      if (transaction.hash !== undefined && !(await isKnown(this.provider, transaction))) continue;
      this.stuckNonce = mined;
      this.options.say?.(`  replacing the stuck transaction of \`${command}\`, which has the nonce ${mined}`);
      return { nonce: mined, replaces: "recorded", rivalFees: transaction.fees };
    }
    if (mined > first.mined) {
      this.options.say?.(`  queuing behind ${counted(pending - mined, "pending transaction")} of another program`);
      return { nonce: pending, hasWaited };
    }
    throw new RecordError(
      `${this.account} has a pending transaction with the nonce ${mined} that is not being mined, and of which there is ` +
        `no record here, so nothing was sent. To replace it with this command's transaction, add --nonce ${mined}.`,
    );
  }

  private atNamed(nonce: number, { mined, pending }: Counts): ChosenNonce {
    if (nonce < mined) {
      throw new RecordError(
        `--nonce ${nonce}: ${this.account} has already used this nonce, so nothing was sent now. Look up its ` +
          "transaction in a block explorer, and run this command again without --nonce only if it did not do the job.",
      );
    }
    if (nonce > pending) {
      throw new RecordError(
        `--nonce ${nonce}: the next nonce of ${this.account} is ${mined}, so nothing was sent. Check the nonce and the account.`,
      );
    }
    if (nonce > mined) this.options.say?.(`  queuing behind ${counted(nonce - mined, "pending transaction")}`);
    if (nonce < pending) this.options.say?.(`  replacing the pending transaction with the nonce ${nonce}`);
    return { nonce, replaces: "named" };
  }

  private async waitBriefly(first: Counts): Promise<Counts> {
    const count = counted(first.pending - first.mined, "pending transaction");
    this.options.say?.(`  waiting for ${count} of ${this.account}, from the nonce ${first.mined}`);
    let counts = first;
    for (let polls = 0; polls < PATIENCE_POLLS && counts.pending > counts.mined; polls++) {
      await delay(this.options.pollMs);
      counts = await this.counts().catch(() => counts);
    }
    return counts;
  }

  private async counts(): Promise<Counts> {
    const pending = await nonceAt(this.provider, this.account, "pending");
    const mined = Math.max(await nonceAt(this.provider, this.account, "latest"), this.lowest);
    return { mined, pending: Math.max(pending, mined) };
  }
}
