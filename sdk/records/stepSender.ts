import type { Provider, Signer, TransactionReceipt } from "ethers";
import { providerOf, type Request } from "../chain/sendAndConfirm";
import { CommandRecord, isWorthKeeping, type Command } from "./commandRecord";
import { CommandSender, type CommandOptions, type StepOptions } from "./commandSender";
import { isStoredReceipt, restoreReceipt } from "./storedReceipt";

/** A step that has succeeded, and that the chain does not tell a later run about. */
export interface KeptStep {
  readonly what: string;
  readonly receipt: TransactionReceipt;
}

/**
 * Sends one account's transactions for a command that finds its remaining steps on the chain, so nothing is replayed.
 * Its record exists only while a transaction is in flight, or while it keeps a step. It needs Node.
 */
export class StepSender {
  private constructor(
    private readonly record: CommandRecord,
    private readonly sender: CommandSender,
    private readonly provider: Provider,
  ) {}

  /**
   * Settles the transaction that an earlier run has left in flight, and waits for the account's other pending ones.
   * Call it before the command reads what is left to do.
   * @param command If it is undefined, no file is written.
   * @throws `RecordError` if a transaction remains unsettled.
   */
  static async open(command: Command | undefined, signer: Signer, options: CommandOptions): Promise<StepSender> {
    const provider = providerOf(signer);
    const record = new CommandRecord(command, (await provider.getNetwork()).chainId);
    const sender = await CommandSender.open(record, signer, { ...options, resendsAtOnce: true });
    for (const { digest } of record.history) await record.replay(digest);
    const steps = new StepSender(record, sender, provider);
    await steps.tidy();
    await sender.settlePending();
    return steps;
  }

  /** The steps of this run and of earlier ones that were sent with `isRepeatable: false`, oldest first. */
  get kept(): readonly KeptStep[] {
    return this.record.history.flatMap(({ what, isRepeatable, done }) =>
      !isRepeatable && isStoredReceipt(done?.result)
        ? [{ what, receipt: restoreReceipt(done.result, this.provider) }]
        : [],
    );
  }

  /** True if the last transaction can still take effect, although its step has failed. */
  get hasStepInFlight(): boolean {
    return this.record.history.some(({ done }) => done === undefined);
  }

  /** Like `CommandSender.send`, but a step is repeatable by default. Any other is kept until {@link release}. */
  async send(what: string, request: Omit<Request, "nonce">, step: StepOptions = {}): Promise<TransactionReceipt> {
    try {
      return await this.sender.send(what, request, { isRepeatable: true, ...step });
    } finally {
      await this.tidy();
    }
  }

  /** Forgets the kept steps. Call it once a later run no longer needs to know about them. */
  async release(): Promise<void> {
    if (!this.hasStepInFlight) await this.record.discard();
  }

  private async tidy(): Promise<void> {
    if (!isWorthKeeping(this.record.history)) await this.record.discard();
  }
}
