import type { FastifyInstance } from "fastify";
import { readSigned } from "../../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../../protocol/layer2/wireFormat";
import { HttpError, notFound, parseRequest } from "../../../../runtime/http/httpError";
import type { Sequencer } from "../sequencer";
import { receiptJson, resultJson } from "./apiJson";
import { MAX_BODY_BYTES, MAX_REQUEST_BYTES, MAX_SUBMITTED, hashParams, submission } from "./requestMessages";
import { requireScope, senderOf } from "./seatLane";
import { stateOf } from "./stateRoutes";
import type { SubmissionRate } from "./submissionRate";

/** Registers the routes that accept transactions and serve their receipts. */
export function transactionRoutes(
  api: FastifyInstance,
  sequencer: Pick<Sequencer, "intake" | "state" | "receipts" | "progress">,
  rate: SubmissionRate,
): void {
  const { intake, receipts, progress } = sequencer;
  const statusOf = progress.statusOf.bind(progress);

  api.post("/rollup/transactions", { bodyLimit: MAX_REQUEST_BYTES }, async (request) => {
    const { body } = request;
    const sender = senderOf(request);
    const transactions =
      body instanceof Uint8Array ? splitTransactions(body) : parseRequest(submission, body).transactions;
    if (transactions.reduce((sum, { length }) => sum + length, 0) > MAX_BODY_BYTES) {
      throw new HttpError(413, "OVERSIZED", `A request can contain at most ${MAX_BODY_BYTES} bytes of transactions.`);
    }
    requireScope(stateOf(sequencer), sender.id, transactions);
    rate.require(sender, transactions.length);
    const results = await intake.submit(sender.address, transactions, sender.id);
    return { results: results.map((result) => resultJson(result, statusOf)) };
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
