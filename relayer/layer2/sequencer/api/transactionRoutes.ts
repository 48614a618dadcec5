import { getBytes, hashMessage } from "ethers";
import { seatProofText } from "../../../../protocol/api/seats";
import { readSigned } from "../../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../../protocol/layer2/wireFormat";
import type { Client } from "../../../../runtime/http/client";
import { HttpError, notFound, parseRequest } from "../../../../runtime/http/httpError";
import type { Tokens } from "../../../../runtime/http/tokens";
import { toJson } from "../../../../runtime/json";
import type { SubmissionResult } from "../intake/intake";
import type { Sequencer } from "../sequencer";
import { receiptJson, resultJson } from "./apiJson";
import { MAX_BODY_BYTES, MAX_REQUEST_BYTES, MAX_SUBMITTED, hashParams, seatProof, submission } from "./requestMessages";
import { requireScope } from "./seatLane";
import { SEAT_REQUEST_COST, seatAfter } from "./seatRoutes";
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

  /** Returns the seat token and the session for the signer of a proof, if that key sits at the transaction's table. */
  const seatFor = async (sender: Client, proof: Uint8Array, bytes?: Uint8Array, result?: SubmissionResult) => {
    const transaction = bytes && readSigned(new WireReader(bytes))?.transaction;
    if (!tokens || !transaction || !result || !("receipt" in result)) return undefined;
    // A proof expires when its transaction is posted, which is long before another table can have the same leaf.
    if (result.receipt.place.batch <= progress.posted) return undefined;
    rate.require(sender, SEAT_REQUEST_COST);
    const state = stateOf(sequencer);
    const digest = getBytes(hashMessage(seatProofText(toJson(result.receipt.hash))));
    const key = intake.signerOf(digest, proof);
    const seat = key && seatAfter(state, tokens, key, transaction, result.receipt);
    // The session may show later transactions.
    await state.durable();
    return seat;
  };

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
    const proof = request.seatProof === undefined ? undefined : parseRequest(seatProof, request).seatProof;
    const results = await intake.submit(sender.address, transactions, sender.id);
    const [first, ...others] = results.map((result) => resultJson(result, statusOf));
    // The receipt must reach the player even if no token can be issued.
    const seat = proof && (await seatFor(sender, proof, transactions[0], results[0]).catch(() => undefined));
    return { results: [seat ? { seat, ...(first as object) } : first, ...others] };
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
