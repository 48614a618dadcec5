import { getBytes, hexlify, keccak256 } from "ethers";
import type { Loan } from "../../protocol/layer2/loan";
import {
  readSigned,
  type LeafContext,
  type SignerAccount,
  type Transaction,
  type TransactionKind,
} from "../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../protocol/layer2/wireFormat";
import { SdkError } from "../errors";
import { TEMPORARY_REJECTIONS } from "../layer2/l2Sender";
import type { L2Signer } from "../layer2/l2Signer";
import { SequencerApi, type Receipt, type Submitted } from "../layer2/sequencerApi";
import type { Fetch } from "../transport/fetch";
import { digestOf, type CommandRecord } from "./commandRecord";
import { RecordError } from "./recordError";
import type { Step } from "./recordFile";
import {
  LOAN_ACCEPTED,
  finishSubmission,
  isSameNonce,
  nonceOf,
  placeOf,
  submissionOf,
  transactionOutcome,
  type L2Nonce,
  type Submission,
  type TransactionContent,
} from "./submission";

/** The command on whose behalf a {@link RecordedSequencer} sends. */
export interface SubmittingCommand {
  readonly record: CommandRecord;
  /** The rollup's address, in lowercase. */
  readonly rollup: string;
  /** See `SequencerApi.layer1`. */
  readonly layer1: SequencerApi["layer1"];
  /** Opens the record for the command's account. */
  open(): Promise<unknown>;
  /** Returns the text that the user has confirmed since the previous call, if there is one. */
  takeConfirmed(): string | undefined;
  /** Is called for each step that this run or an earlier one has completed. */
  onDone(what: string, hash: string): void;
  readonly say: (line: string) => void;
}

type Done = NonNullable<Step["done"]>;
type Description = Pick<Step, "what" | "digest" | "isRepeatable">;

/** The signed kinds whose effect a command sees in the state, and which pay nothing. */
const HARMLESS: readonly TransactionKind[] = ["OpenBalance", "RevokeKey", "SessionLeave"];

/**
 * A client of the sequencer for a command that can be interrupted and run again. Each submission is a step of the
 * command's record, and reads and signatures are recorded too, so a later run arrives at the same bytes. It needs Node.
 */
export class RecordedSequencer extends SequencerApi {
  /** A client whose requests are not recorded. */
  private readonly direct: SequencerApi;
  /** The nonce that each signature covers, which the encoded transaction omits. */
  private readonly nonces = new Map<string, L2Nonce | undefined>();
  /** What the user has confirmed for each step, by its digest. A step can take several attempts. */
  private readonly confirmed = new Map<string, string | undefined>();

  constructor(
    baseUrl: string,
    fetcher: Fetch,
    private readonly command: SubmittingCommand,
  ) {
    super(baseUrl, recordedReader(baseUrl, fetcher, command.record), undefined, command.layer1);
    this.direct = new SequencerApi(baseUrl, fetcher);
  }

  /** Wraps a signer, so that a later run reuses its signatures instead of asking for them again. */
  recording(signer: L2Signer): L2Signer {
    const sign: L2Signer["sign"] = async (transaction, leafContext, account) => {
      const key = [transaction, leafContext, account].map((fields) => Object.entries(fields).join(";")).join("\n");
      const ask = async (): Promise<string> => hexlify(await signer.sign(transaction, leafContext, account));
      const signature = await this.command.record.remember(key, ask);
      this.nonces.set(signature, signedNonce(transaction, leafContext, account));
      return getBytes(signature);
    };
    return { address: signer.address, sign };
  }

  /** Submits one transaction after another, each as a step. */
  override async submit(transactions: readonly Uint8Array[], seatProof?: string): Promise<readonly Submitted[]> {
    const results: Submitted[] = [];
    for (const bytes of transactions) results.push(await this.submitOne(bytes, seatProof));
    return results;
  }

  override async lend(loan: Loan, signature: string): Promise<void> {
    const step = await this.nextStep("Delegate layer 2 quota", signature, false);
    if (step.done !== undefined) return;
    await this.begin(step, { loan }, loan.until);
    // A delegation is sent again only after the sequencer has shown that it lacks the earlier copy.
    await this.direct.lend(loan, signature).catch((error: unknown) => this.fail(error, false));
    await this.finish(step, LOAN_ACCEPTED);
  }

  private async submitOne(bytes: Uint8Array, seatProof: string | undefined): Promise<Submitted> {
    const decoded = readSigned(new WireReader(bytes));
    if (decoded === undefined) throw new TypeError("Expected an encoded layer 2 transaction");
    const { transaction, signature } = decoded;
    const { kind } = transaction;
    const signed = hexlify(bytes);
    const step = await this.nextStep(`Send the ${kind} transaction on layer 2`, signed, kind === "OpenBalance");
    if (step.done !== undefined) return step.done.result as Receipt;
    const earlier = signature === undefined ? await this.direct.receipt(keccak256(bytes)) : undefined;
    const content: TransactionContent = {
      signed,
      nonce: signature && this.nonces.get(hexlify(signature)),
      isHarmless: signature === undefined || HARMLESS.includes(kind),
      earlierPlace: earlier && placeOf(earlier),
    };
    await this.begin(step, content, deadlineOf(transaction));
    const results = await this.direct
      .submit([bytes], seatProof)
      .catch((error: unknown) => this.fail(error, step.isCopy));
    const result = results[0] as Submitted;
    if ("status" in result) await this.finish(step, { hash: result.hash, result });
    else if (!step.isCopy) await this.command.record.drop();
    else if (!TEMPORARY_REJECTIONS.includes(result.error)) return this.settleRejectedCopy(step, content, result);
    return result;
  }

  /** Handles the rejection of a transaction of which an earlier copy may have been executed. */
  private async settleRejectedCopy(
    step: Description,
    content: TransactionContent,
    { error, message }: Exclude<Submitted, Receipt>,
  ): Promise<Receipt> {
    const outcome = await transactionOutcome(this.direct, content);
    if (outcome.state === "executed") {
      await this.finish(step, outcome.done);
      return outcome.done.result as Receipt;
    }
    if (outcome.state === "untraced") {
      throw new RecordError(`${step.what}: its nonce has been used (${error}), so it may have been executed.`);
    }
    await this.command.record.drop();
    throw new RecordError(`${message} (${error})`);
  }

  /**
   * Describes the step that sends `content`. `done` is set if an earlier run has completed it, and `isCopy` is true if
   * it has been sent before without a response.
   */
  private async nextStep(fallback: string, content: string, isRepeatable: boolean): Promise<NextStep> {
    const { record } = this.command;
    await this.command.open();
    const digest = digestOf(content);
    const confirmed = this.command.takeConfirmed() ?? this.confirmed.get(digest);
    this.confirmed.set(digest, confirmed);
    const recorded = (await record.replay(digest)) ?? record.stepInFlight;
    const same = recorded?.digest === digest ? recorded : undefined;
    const what = same?.what ?? confirmed ?? fallback;
    if (same?.done !== undefined) this.command.onDone(what, same.done.hash);
    const needsConfirmation = confirmed !== undefined;
    return { what, digest, isRepeatable, needsConfirmation, isCopy: same !== undefined, done: same?.done };
  }

  private async begin(
    { what, digest, isRepeatable, needsConfirmation, isCopy }: NextStep,
    content: TransactionContent | { readonly loan: Loan },
    deadline: bigint | undefined,
  ): Promise<void> {
    const { record, rollup } = this.command;
    if (isCopy) return;
    const payload: Submission = { ...content, rollup, deadline, needsConfirmation };
    const required = nonceOf(submissionOf(record.outdatedStep));
    if (required !== undefined && !isSameNonce(required, nonceOf(payload))) {
      throw new RecordError(`The layer 2 nonce ${required.value} has just been used, so nothing was sent.`);
    }
    await record.begin({ what, digest, isRepeatable, payload });
  }

  private async finish({ what }: Description, done: Done): Promise<void> {
    await finishSubmission(this.command.record, done, this.command.say);
    this.command.onDone(what, done.hash);
  }

  /** Rethrows the error of a request. If it proves that the step has had no effect, the step is dropped first. */
  private async fail(error: unknown, isCopy: boolean): Promise<never> {
    const isRejected = error instanceof SdkError && error.code === "SEQUENCER_REJECTED";
    if (isRejected && !isCopy && Number(error.context.status) < 500) await this.command.record.drop();
    throw error;
  }
}

interface NextStep extends Description {
  readonly needsConfirmation: boolean;
  readonly isCopy: boolean;
  readonly done: Done | undefined;
}

/** Returns a fetcher whose responses go into a record. It only reads, so that no submission can bypass its step. */
function recordedReader(baseUrl: string, fetcher: Fetch, record: CommandRecord): Fetch {
  return async (url, request) => {
    const path = url.slice(baseUrl.length);
    if (request.method !== "GET") throw new TypeError(`${request.method} ${path} must be sent as a recorded step`);
    const { ok, status, text } = await record.remember(`sequencer ${path}`, async () => {
      const response = await fetcher(url, request);
      return { ok: response.ok, status: response.status, text: await response.text() };
    });
    return { ok, status, text: async () => text };
  };
}

/** Returns undefined for leaving a session, which does not name the seat whose nonce it uses. */
function signedNonce(
  transaction: Transaction,
  { opening }: LeafContext,
  { holder, nonce }: SignerAccount,
): L2Nonce | undefined {
  if (transaction.kind === "SessionLeave") return undefined;
  const ofAccount = { account: holder, slot: transaction.signerSlot ?? 0, value: nonce };
  if (transaction.kind !== "SessionMove") return ofAccount;
  return { ...ofAccount, seat: { index: transaction.session, opening: opening as bigint, player: transaction.player } };
}

function deadlineOf(transaction: Transaction): bigint | undefined {
  if ("validUntil" in transaction) return transaction.validUntil;
  if ("startBy" in transaction) return transaction.startBy;
  if ("expiry" in transaction) return transaction.expiry;
  if ("until" in transaction) return transaction.until;
  return transaction.kind === "Withdraw" && transaction.fee > 0n ? transaction.fillDeadline : undefined;
}
