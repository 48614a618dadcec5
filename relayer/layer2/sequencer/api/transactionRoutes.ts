import { readSigned, type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../../protocol/layer2/wireFormat";
import { HttpError, notFound, parseRequest } from "../../../../runtime/http/httpError";
import type { Tokens } from "../../../../runtime/http/tokens";
import type { Sequencer } from "../sequencer";
import { receiptJson, resultJson } from "./apiJson";
import { MAX_BODY_BYTES, MAX_REQUEST_BYTES, MAX_SUBMITTED, hashParams, submission } from "./requestMessages";
import { requireScope } from "./seatLane";
import { seatAfter } from "./seatRoutes";
import { stateOf } from "./stateRoutes";
import type { SubmissionRate } from "./submissionRate";
import type { Router } from "./router";

/**
 * Registers the routes that accept transactions and serve their receipts.
 * @param tokens Issues the seat token that comes with the receipt for taking a seat.
 */
export function transactionRoutes(
  api: Router,
  sequencer: Pick<Sequencer, "intake" | "state" | "receipts" | "progress">,
  rate: SubmissionRate,
  tokens: Tokens | undefined,
): void {
  const { intake, receipts, progress } = sequencer;
  const statusOf = progress.statusOf.bind(progress);

  api.post("/rollup/transactions", MAX_REQUEST_BYTES, async (request) => {
    const { body } = request;
    const sender = request.sender;
    const transactions =
      body instanceof Uint8Array ? splitTransactions(body) : parseRequest(submission, body).transactions;
    if (transactions.reduce((sum, { length }) => sum + length, 0) > MAX_BODY_BYTES) {
      throw new HttpError(413, "OVERSIZED", `A request can contain at most ${MAX_BODY_BYTES} bytes of transactions.`);
    }
    requireScope(stateOf(sequencer), sender.id, transactions);
    rate.require(sender, transactions.length);
    const sitting = newSitting(transactions, intake);
    const results = await intake.submit(sender.address, transactions, sender.id);
    const [first] = results;
    const { state } = sequencer;
    const seat =
      state && tokens && sitting && first && "receipt" in first && seatAfter(state, tokens, sitting, first.receipt);
    if (!seat) return { results: results.map((result) => resultJson(result, statusOf)) };
    // The session may show later transactions.
    await state.durable();
    return { results: [{ seat, ...(resultJson(first, statusOf) as object) }] };
  });

  api.get("/rollup/transactions/:hash", async (request) => {
    const { hash } = parseRequest(hashParams, request.params);
    stateOf(sequencer);
    const receipt = receipts.get(hash);
    if (receipt !== undefined) return receiptJson(receipt, statusOf);
    throw notFound(
      "UNKNOWN_TRANSACTION",
      "No receipt was found. The transaction was never accepted, or its receipt is too old to be stored.",
    );
  });
}

/** Returns the only transaction of a submission, if it takes a seat and has never been acknowledged. */
function newSitting(transactions: readonly Uint8Array[], intake: Sequencer["intake"]): Transaction | undefined {
  const [bytes] = transactions;
  if (bytes === undefined || transactions.length > 1) return undefined;
  const transaction = readSigned(new WireReader(bytes))?.transaction;
  const takesSeat = transaction?.kind === "SessionOpen" || transaction?.kind === "SessionJoin";
  return takesSeat && !intake.hasReceipt(bytes) ? transaction : undefined;
}

/** Splits concatenated signed transactions. */
function splitTransactions(bytes: Uint8Array): readonly Uint8Array[] {
  const reader = new WireReader(bytes);
  const found: Uint8Array[] = [];
  while (reader.left > 0) {
    const start = reader.offset;
    if (readSigned(reader) === undefined || found.length === MAX_SUBMITTED) {
      const problem = found.length === MAX_SUBMITTED ? `more than ${MAX_SUBMITTED} transactions` : "no transaction";
      throw new HttpError(400, "BAD_REQUEST", `${problem} at byte ${start}. No transactions were accepted.`);
    }
    found.push(bytes.subarray(start, reader.offset));
  }
  if (found.length === 0) throw new HttpError(400, "BAD_REQUEST", "Expected at least one transaction");
  return found;
}
