import { hash, randomUUID } from "node:crypto";
import { FIRST_VERSION } from "../../protocol/storedVersion";
import { RecordError, UnusableFolderError, ignoreUnusableFolder } from "./recordError";
import { changeRecord, hasRecord, readRecord, recordPath, removeRecord, writeRecord, type Step } from "./recordFile";
import { RecordedReads } from "./recordedReads";
import { isStoredReceipt } from "./storedReceipt";

/** A command that sends. Two runs with the same `identity` are the same command. */
export interface Command {
  /** The command line, as another command mentions it. */
  readonly line: string;
  /** The name and the arguments that decide what it sends, in a normalized form. */
  readonly identity: string;
}

/** Returns a short digest of values that can be written as text. It needs Node. */
export const digestOf = (...parts: readonly unknown[]): string => hash("sha256", parts.join("\n")).slice(0, 32);

/** Returns true if a command that lost these steps could pay twice. */
export const isWorthKeeping = (steps: readonly Step[]): boolean => steps.some(isBinding);

const isBinding = ({ done, isRepeatable }: Step): boolean => done === undefined || !isRepeatable;

const unsettledOf = (steps: readonly Step[]): Step | undefined => steps.find(({ done }) => done === undefined);

const TAKEN_OVER = "Another run of this command is in progress or has finished it, so this run sends nothing more.";

/**
 * What one run of a command has sent, and is about to send.
 *
 * The record also holds what the command read before each step. A later run of the same command is given those
 * responses and the results of the finished steps, so it takes the same path without sending anything, even though the
 * chain has changed. After the last recorded step, it reads from the chain again.
 *
 * A run locks the file only while it changes it. A new run takes over the record, and the older one stops at its next
 * step.
 */
export class CommandRecord {
  /** When an earlier run wrote its last step, in ISO 8601. */
  interruptedAt: string | undefined;
  /** The latest block known to hold one of the command's transactions. An older state would hide its effects. */
  lastBlock = 0;
  private readonly owner = randomUUID();
  private steps: readonly Step[] = [];
  /** The steps in the file. Undefined while there is no file. */
  private savedSteps: readonly Step[] | undefined;
  /** The owner that this run last saw in the file. It is another run if the file could not be taken over. */
  private savedOwner: string | undefined;
  /** What the file held before the step in flight took the place of an {@link outdatedStep}. */
  private overwrittenSteps: readonly Step[] | undefined;
  private warn: ((line: string) => void) | undefined;
  /** The number of steps that this run has passed. */
  private position = 0;
  private reads = new RecordedReads();
  private keepsReads = true;
  private location: string | undefined;

  /** @param command If it is undefined, the record stays in memory. */
  constructor(
    private readonly command: Command | undefined,
    private readonly chainId: bigint,
  ) {}

  /** The record's file, which may not exist. Undefined until {@link open} has been called. */
  get path(): string | undefined {
    return this.location;
  }

  /** The steps of this run and of earlier ones, oldest first. Only the last can be unsettled. */
  get history(): readonly Step[] {
    return this.steps;
  }

  /** The last step, if it is unsettled. */
  get stepInFlight(): Step | undefined {
    return unsettledOf(this.steps);
  }

  /** An earlier run's unsettled step that this run builds afresh. It stays in the file until a new step overwrites it. */
  get outdatedStep(): Step | undefined {
    return this.stepInFlight === undefined ? unsettledOf(this.savedSteps ?? []) : undefined;
  }

  /** True while the run is passing through steps of an earlier run. */
  get isReplaying(): boolean {
    return this.position < this.steps.length;
  }

  /** Returns false if no earlier run can have left a record, whatever its account. It makes no RPC request. */
  async mayExist(): Promise<boolean> {
    return this.command !== undefined && hasRecord(this.idOf(this.command));
  }

  /** Returns the file that {@link open} would choose, without touching it. */
  pathFor(genesisHash: string, account: string): string | undefined {
    return this.command && recordPath(genesisHash, account, this.idOf(this.command));
  }

  /**
   * Chooses the record's file, and takes over any steps in it. An unusable folder is reported only when a step must be
   * saved, because an emergency step goes ahead without it.
   */
  async open(genesisHash: string, account: string, say?: (line: string) => void): Promise<void> {
    const path = this.pathFor(genesisHash, account);
    this.location = path;
    this.warn = say;
    if (path !== undefined) await changeRecord(path, () => this.takeOver(path)).catch(ignoreUnusableFolder);
  }

  /**
   * Starts to replay the first `count` steps of an earlier run, apart from repeatable ones at their end. The others
   * stay in the file until a new step overwrites them.
   */
  startReplay(count: number): void {
    const kept = this.steps.slice(0, count);
    this.steps = kept.slice(0, kept.findLastIndex(isBinding) + 1);
    this.moveTo(0);
  }

  /** Declares that the command finds its remaining steps on the chain, so that a later run need not replay anything. */
  continueFromChain(): void {
    this.keepsReads = false;
    this.reads = new RecordedReads();
  }

  /**
   * Calls `read`, unless it repeats a call of an earlier run. Use it for everything that decides what a step sends
   * and can differ between two runs, such as a random secret.
   * @param read Returns JSON data, which may include `bigint`s. Of an error, `message`, `code` and `data` are kept.
   */
  remember<Value>(key: string, read: () => Promise<Value>): Promise<Value> {
    if (this.isReplaying) return this.reads.replay(digestOf(key), read);
    return this.keepsReads ? this.reads.record(digestOf(key), read) : read();
  }

  /**
   * Returns the step that an earlier run took at this point, or undefined if it did not get this far. A step that is not
   * `done` must be settled with {@link finish} or {@link drop}.
   * @throws `RecordError` if the earlier run sent something else.
   */
  async replay(digest: string): Promise<Step | undefined> {
    const step = this.steps[this.position];
    if (step === undefined) return undefined;
    if (step.digest !== digest) {
      throw new RecordError(
        `An unfinished earlier run of this command has sent something else at this point: ${step.what}. A file or a ` +
          "setting may have changed since. Restore it to finish that run, because a new one would repeat its steps.",
      );
    }
    if (step.done !== undefined) this.moveTo(this.position + 1);
    return step;
  }

  /** Ends the replay if it has reached a transaction that no node has. That step becomes the {@link outdatedStep}. */
  stopAtUnsent(): void {
    if (this.steps[this.position]?.transaction !== undefined) this.steps = this.steps.slice(0, this.position);
  }

  /** Records a step before anything is sent, or updates the one that is in flight. */
  async begin(step: Omit<Step, "reads" | "done">): Promise<void> {
    const isRepeatable = step.isRepeatable || !this.keepsReads;
    const last = this.steps.at(-1);
    const isUpdate = last !== undefined && last.done === undefined;
    if (isUpdate && last.digest !== step.digest) {
      throw new RecordError(`The outcome of this step is still unknown: ${last.what}. Run this command again.`);
    }
    const reads = isUpdate ? last.reads : this.reads.responses;
    if (!isUpdate) this.overwrittenSteps = this.outdatedStep === undefined ? undefined : this.savedSteps;
    const steps = [...(isUpdate ? this.steps.slice(0, -1) : this.steps), { ...step, isRepeatable, reads }];
    await this.save(steps, step);
    this.steps = steps;
    if (!isUpdate) this.position = this.steps.length;
  }

  /** Records the outcome of the step in flight. A failed step has had no effect, so a later run may repeat it. */
  async finish(done: NonNullable<Step["done"]>): Promise<void> {
    const { what, digest, isRepeatable, emergency, reads } = this.steps.at(-1) as Step;
    const step = { what, digest, isRepeatable: isRepeatable || done.hasFailed === true, emergency, reads, done };
    this.noteBlock(done.result);
    const steps = [...this.steps.slice(0, -1), step];
    await this.save(steps, step);
    this.steps = steps;
    this.moveTo(this.steps.length);
  }

  /**
   * Forgets the step in flight, if there is one. Call it only if that step can never take effect. An outdated step that
   * it has overwritten returns to the file, because that one may be what has used the nonce.
   */
  async drop(): Promise<void> {
    const settled = this.steps.filter(({ done }) => done !== undefined);
    const { stepInFlight } = this;
    if (stepInFlight !== undefined) await this.save(this.overwrittenSteps ?? settled, stepInFlight);
    this.steps = settled;
    this.position = Math.min(this.position, settled.length);
  }

  /** Deletes the record, so that running the command again starts it from the beginning. */
  async discard(): Promise<void> {
    const path = this.location;
    if (path !== undefined && this.savedSteps !== undefined) {
      await changeRecord(path, async () => {
        if (await this.isOwner(path)) await removeRecord(path);
      });
    }
    this.savedSteps = undefined;
    this.savedOwner = undefined;
    this.steps = [];
    this.lastBlock = 0;
    this.moveTo(0);
  }

  /**
   * Ends a run that has failed. Returns true if the record stays, because a later run needs it. It never throws, which
   * would hide the run's own error.
   */
  async suspend(): Promise<boolean> {
    const path = this.location;
    if (path !== undefined && isWorthKeeping(this.savedSteps ?? [])) return this.isOwner(path).catch(() => true);
    await this.discard().catch(() => undefined);
    return false;
  }

  private async takeOver(path: string): Promise<void> {
    const found = await readRecord(path);
    if (found === undefined) return;
    this.steps = found.steps;
    this.savedSteps = found.steps;
    this.savedOwner = found.owner;
    this.position = found.steps.length;
    this.interruptedAt = found.time;
    for (const { done } of found.steps) this.noteBlock(done?.result);
    await writeRecord(path, { ...found, owner: this.owner });
    this.savedOwner = this.owner;
  }

  private noteBlock(result: unknown): void {
    if (isStoredReceipt(result)) this.lastBlock = Math.max(this.lastBlock, result.blockNumber);
  }

  private moveTo(position: number): void {
    this.position = position;
    this.reads = new RecordedReads(this.steps[position]?.reads);
  }

  /** Writes the file. A failure is only reported if the step that has changed is an emergency measure. */
  private async save(steps: readonly Step[], { emergency }: Pick<Step, "emergency">): Promise<void> {
    const { command, location, owner } = this;
    if (command === undefined || location === undefined) return;
    try {
      await changeRecord(location, async () => {
        if (!(await this.isOwner(location))) throw new RecordError(TAKEN_OVER);
        const time = new Date().toISOString();
        await writeRecord(location, { version: FIRST_VERSION, command: command.line, owner, time, steps });
      });
      this.savedSteps = steps;
      this.savedOwner = owner;
    } catch (error) {
      if (!(error instanceof UnusableFolderError) || emergency === undefined) throw error;
      this.warn?.(`${error.message} This transaction is urgent, so it is sent without one.`);
      // One warning is enough.
      this.warn = undefined;
    }
  }

  private async isOwner(path: string): Promise<boolean> {
    const found = await readRecord(path);
    return found?.owner === this.owner || found?.owner === this.savedOwner;
  }

  /** Includes the chain ID, because a local fork has the genesis block of its chain. */
  private idOf({ identity }: Command): string {
    return digestOf(this.chainId, identity);
  }
}
