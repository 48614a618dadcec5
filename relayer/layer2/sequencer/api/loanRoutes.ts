import { hexlify, verifyTypedData, type TypedDataDomain } from "ethers";
import { LOAN_TYPES, type AcceptedLoan, type Loan } from "../../../../protocol/layer2/loan";
import { FairRate } from "../../../../runtime/http/fairShare";
import { HttpError, parseRequest, rateLimited } from "../../../../runtime/http/httpError";
import { systemClock } from "../../../../runtime/systemClock";
import type { Shares } from "../quotas/shares";
import { addressParams, signedLoan } from "./requestMessages";
import type { SubmissionRate } from "./submissionRate";
import type { Router } from "./router";

/**
 * The number of transactions that one quota delegation counts as for rate limiting. It is expensive because its
 * signature is recovered in this thread and the delegator's stake is read from layer 1.
 */
const LOAN_COST = 250;
const MAX_LOAN_BYTES = 1_024;
/**
 * Limit for all clients together, as a rate per second and a burst in seconds. Any new key can sign a delegation, so
 * without it their lookups would use up the RPC calls that players' stakes are read with.
 */
const LOOKUPS = [4, 60] as const;

/** Registers the routes that accept a delegation of layer 2 quota (a `Loan`) and list an owner's delegations. */
export function loanRoutes(
  api: Router,
  shares: Pick<Shares, "lend" | "loansOf">,
  domain: TypedDataDomain,
  rate: SubmissionRate,
): void {
  const lookups = new FairRate(...LOOKUPS, systemClock);
  api.post("/rollup/loans", MAX_LOAN_BYTES, async (request) => {
    const { signature, ...loan } = parseRequest(signedLoan, request.body);
    rate.require(request.sender, LOAN_COST);
    const lender = lenderOf(domain, loan, signature);
    if (!lookups.allows(request.sender)) throw rateLimited();
    await shares.lend(lender, loan);
    return { lender };
  });
  api.get("/rollup/owners/:address/loans", async (request) => {
    const owner = hexlify(parseRequest(addressParams, request.params).address);
    const { given, received } = shares.loansOf(owner);
    return { owner, given: given.map(loanJson), received: received.map(loanJson) };
  });
}

function loanJson(loan: AcceptedLoan) {
  return { ...loan, gameId: loan.gameId.toString(), until: loan.until.toString() };
}

function lenderOf(domain: TypedDataDomain, loan: Loan, signature: string): string {
  try {
    return verifyTypedData(domain, LOAN_TYPES, loan, signature).toLowerCase();
  } catch {
    throw new HttpError(400, "BAD_REQUEST", "signature: Expected an EIP-712 signature over the loan");
  }
}
