import { getBytes, keccak256 } from "ethers";
import type { Loan } from "../../protocol/layer2/loan";
import { TEMPORARY_REJECTIONS } from "../layer2/l2Sender";
import type { Receipt, SequencerApi } from "../layer2/sequencerApi";
import type { CommandRecord } from "./commandRecord";
import { otherRecords, removeLastStep } from "./otherRecords";
import { RecordError } from "./recordError";
import type { Step } from "./recordFile";

// The steps that a command sends to the sequencer. It needs Node.

/** A nonce on layer 2, with the counter that it belongs to. */
export interface L2Nonce {
  readonly account: number;
  readonly slot: number;
  /** Is present for a move, which uses the counter of its seat. */
  readonly seat?: { readonly index: number; readonly opening: bigint; readonly player: number };
  readonly value: bigint;
}

export interface TransactionContent {
  /** The transaction and its signature, in hex. */
  readonly signed: string;
  readonly nonce?: L2Nonce | undefined;
  /** True if a second transaction like this one could not pay anything twice. */
  readonly isHarmless: boolean;
  /** Unsigned transactions with equal fields share a hash. This is the place of the last one before this one. */
  readonly earlierPlace?: string | undefined;
}

/** What a step sends to the sequencer. It is the `payload` of that step. */
export type Submission = (TransactionContent | { readonly loan: Loan }) & {
  /** The rollup's address, in lowercase. */
  readonly rollup: string;
  /** The Unix second after which the submission no longer does what the user asked for. */
  readonly deadline?: bigint | undefined;
  /** True if the command asks for confirmation before this step. */
  readonly needsConfirmation: boolean;
};

/** What has become of a submission that the sequencer did not acknowledge. */
export type Outcome =
  | { readonly state: "executed"; readonly done: NonNullable<Step["done"]> }
  /** It has had no effect yet, and the same bytes can be sent again. */
  | { readonly state: "open" }
  /** The command can safely build this step afresh. */
  | { readonly state: "void" }
  /** Its nonce has been used, and the sequencer cannot tell by which transaction. */
  | { readonly state: "untraced"; readonly nextNonce: bigint | undefined };

export const submissionOf = (step: Step | undefined): Submission | undefined => step?.payload as Submission | undefined;

export const nonceOf = (submission: Submission | undefined): L2Nonce | undefined =>
  submission !== undefined && "signed" in submission ? submission.nonce : undefined;

export const isSameNonce = (one: L2Nonce, other: L2Nonce | undefined): boolean =>
  one.value === other?.value && counterOf(one) === counterOf(other);

const counterOf = ({ account, slot, seat }: L2Nonce): string =>
  seat === undefined ? `account ${account} ${slot}` : `seat ${seat.opening} ${seat.player}`;

export const placeOf = ({ batch, segment, position }: Receipt): string => `${batch}/${segment}/${position}`;

export const LOAN_ACCEPTED = { hash: "accepted by the sequencer" };

/** Asks the sequencer whether it has executed a transaction. */
export async function transactionOutcome(sequencer: SequencerApi, content: TransactionContent): Promise<Outcome> {
  const { signed, nonce, isHarmless, earlierPlace } = content;
  const receipt = await sequencer.receipt(keccak256(signed));
  if (receipt !== undefined && placeOf(receipt) !== earlierPlace) return outcomeOfReceipt(receipt);
  if (isHarmless) return { state: "void" };
  if (nonce === undefined) return { state: "untraced", nextNonce: undefined };
  const nextNonce = await nextNonceOf(sequencer, nonce);
  if (nextNonce === undefined) return { state: "void" };
  if (nextNonce <= nonce.value) return { state: "open" };
  // The next nonce also counts waiting transactions, which have no receipt yet. A copy waits for that receipt.
  const [result] = await sequencer.submit([getBytes(signed)]);
  if (result !== undefined && "status" in result) return outcomeOfReceipt(result);
  if (result === undefined || !TEMPORARY_REJECTIONS.includes(result.error)) return { state: "untraced", nextNonce };
  throw new RecordError(`The sequencer cannot tell yet whether it has executed ${result.hash} (${result.error}).`);
}

/** Asks the sequencer whether it has stored a quota delegation. It stores the same one only once. */
export async function loanOutcome(sequencer: SequencerApi, lender: string, loan: Loan): Promise<Outcome> {
  const { given } = await sequencer.loansOf(lender);
  const termsOf = ({ borrower, gameId, shareBps, until }: Loan): string =>
    [borrower.toLowerCase(), gameId, shareBps, until].join();
  return given.map(termsOf).includes(termsOf(loan)) ? { state: "executed", done: LOAN_ACCEPTED } : { state: "open" };
}

const outcomeOfReceipt = (receipt: Receipt): Outcome =>
  receipt.status === "rolledBack"
    ? { state: "void" }
    : { state: "executed", done: { hash: receipt.hash, result: receipt } };

/** Returns undefined if the counter belonged to a session that has ended. */
async function nextNonceOf(sequencer: SequencerApi, { account, slot, seat }: L2Nonce): Promise<bigint | undefined> {
  if (seat === undefined) return sequencer.nonce(account, slot);
  const session = await sequencer.session(seat);
  return session?.players.find(({ player }) => player === seat.player)?.nonce;
}

/**
 * Records that the submission in flight was executed. It also removes any other command's step that has the same nonce,
 * because the sequencer could not show later that this step was never executed.
 */
export async function finishSubmission(
  record: CommandRecord,
  done: NonNullable<Step["done"]>,
  say: ((line: string) => void) | undefined,
): Promise<void> {
  const own = record.stepInFlight;
  const submission = submissionOf(own);
  const nonce = nonceOf(submission);
  for (const other of nonce === undefined ? [] : await otherRecords(record.path)) {
    const step = other.steps.at(-1);
    const rival = submissionOf(step);
    if (step?.digest === own?.digest || rival?.rollup !== submission?.rollup) continue;
    if (nonce !== undefined && isSameNonce(nonce, nonceOf(rival))) await removeLastStep(other, say);
  }
  await record.finish(done);
}
