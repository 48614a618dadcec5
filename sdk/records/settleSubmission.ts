import type { Provider } from "ethers";
import { SdkError } from "../errors";
import type { SequencerApi } from "../layer2/sequencerApi";
import type { CommandRecord } from "./commandRecord";
import { RecordError } from "./recordError";
import type { Step } from "./recordFile";
import { finishSubmission, loanOutcome, transactionOutcome, type Outcome, type Submission } from "./submission";

/** What a program provides so that a step on layer 2 can be resumed. */
export interface Layer2Resumption {
  /** Returns a client whose requests are not recorded. */
  readonly sequencer?: () => SequencerApi;
  /** Confirms a recorded submission that has not been executed. Throws to stop. */
  readonly confirmSubmission?: (what: string) => Promise<void>;
}

interface Options extends Layer2Resumption {
  readonly ask?: (question: string) => Promise<boolean>;
  readonly say?: ((line: string) => void) | undefined;
  readonly nonce?: number | undefined;
}

/**
 * Finds out what has become of an earlier run's submission to the sequencer. One that is still valid stays in flight, so
 * that the replay sends the same bytes again. Returns false if the command should build it afresh, with the same nonce.
 * It needs Node.
 */
export async function settleSubmission(
  record: CommandRecord,
  provider: Provider,
  account: string,
  options: Options,
): Promise<boolean> {
  const { what, payload, isRepeatable } = record.stepInFlight as Step;
  const submission = payload as Submission;
  const outcome = await outcomeOf(submission, account, options).catch((cause: unknown) => {
    if (!(cause instanceof SdkError)) throw cause;
    throw new RecordError(`Cannot ask the sequencer about an earlier run's step (${cause.code}): ${what}.`, { cause });
  });
  if (outcome.state === "executed") {
    await finishSubmission(record, outcome.done, options.say);
    return true;
  }
  if (outcome.state === "open" && !isRepeatable) {
    if (await hasExpired(provider, submission)) {
      options.say?.(`  not sent, and out of date: ${what}`);
      return false;
    }
    if (submission.needsConfirmation) await options.confirmSubmission?.(what);
    return true;
  }
  if (outcome.state === "untraced" && !isRepeatable) await requireConsent(what, outcome.nextNonce, options);
  await record.drop();
  return true;
}

async function outcomeOf(submission: Submission, account: string, options: Options): Promise<Outcome> {
  const sequencer = options.sequencer?.();
  if (sequencer === undefined || (await sequencer.info()).rollup !== submission.rollup) {
    throw new RecordError(`An earlier run of this command used the rollup ${submission.rollup}. Use its sequencer.`);
  }
  return "loan" in submission
    ? loanOutcome(sequencer, account, submission.loan)
    : transactionOutcome(sequencer, submission);
}

async function hasExpired(provider: Provider, { deadline }: Submission): Promise<boolean> {
  if (deadline === undefined) return false;
  const block = await provider.getBlock("latest");
  return block !== null && deadline < block.timestamp;
}

/** Throws unless the user accepts that a transaction is signed again although the first may have paid. */
async function requireConsent(what: string, nextNonce: bigint | undefined, options: Options): Promise<void> {
  if (options.nonce !== undefined && BigInt(options.nonce) === nextNonce) return;
  const doubt =
    `${what}: the sequencer has no receipt for this transaction, but its nonce has been used. Unless another ` +
    "program has used the account since, it was executed. Check the account on layer 2.";
  if ((await options.ask?.(`${doubt}\nSigning it again could pay twice. Sign it again?`)) === true) return;
  const remedy = nextNonce === undefined ? "" : ` If it was not, run this command again with --nonce ${nextNonce}.`;
  throw new RecordError(`${doubt} If it was executed, delete this command's record.${remedy}`);
}
