import { verifyTypedData, type TypedDataDomain } from "ethers";
import type { FastifyInstance } from "fastify";
import { LOAN_TYPES, type Loan } from "../../../../protocol/layer2/loan";
import { clientOf } from "../../../../runtime/http/client";
import { HttpError, parseRequest } from "../../../../runtime/http/httpError";
import type { Shares } from "../quotas/shares";
import { signedLoan } from "./requestMessages";
import type { SubmissionRate } from "./submissionRate";

/**
 * The number of transactions that one quota delegation counts as for rate limiting. It is expensive because its
 * signature is recovered in this thread and the delegator's stake is read from layer 1.
 */
const LOAN_COST = 250;
const MAX_LOAN_BYTES = 1_024;

/** Registers the route through which a COS staker delegates part of its layer 2 quota (a `Loan`). */
export function loanRoutes(
  api: FastifyInstance,
  shares: Pick<Shares, "lend">,
  domain: TypedDataDomain,
  rate: SubmissionRate,
): void {
  api.post("/rollup/loans", { bodyLimit: MAX_LOAN_BYTES }, async (request) => {
    const { signature, ...loan } = parseRequest(signedLoan, request.body);
    rate.require(clientOf(request), LOAN_COST);
    const lender = lenderOf(domain, loan, signature);
    await shares.lend(lender, loan);
    return { lender };
  });
}

function lenderOf(domain: TypedDataDomain, loan: Loan, signature: string): string {
  try {
    return verifyTypedData(domain, LOAN_TYPES, loan, signature).toLowerCase();
  } catch {
    throw new HttpError(400, "BAD_REQUEST", "signature: Expected an EIP-712 signature over the loan");
  }
}
