import { expect } from "chai";
import { Wallet, ZeroAddress } from "ethers";
import type { FastifyInstance } from "fastify";
import { LOAN_TYPES, type Loan } from "../../../../../protocol/layer2/loan";
import { loanRoutes } from "../../../../../relayer/layer2/sequencer/api/loanRoutes";
import { SubmissionRate } from "../../../../../relayer/layer2/sequencer/api/submissionRate";
import { frontOf } from "../../../../support/layer2/frontOf";
import { DOMAIN, player } from "../../../../support/layer2/ledger";

const LOAN: Loan = { borrower: `0x${"ab".repeat(20)}`, gameId: 0n, shareBps: 2_000, until: 100n };

describe("Sequencer API: quota delegation (POST /rollup/loans)", () => {
  const wallet = new Wallet(player(0).key);
  const lender = wallet.address.toLowerCase();
  let api: FastifyInstance;
  let lent: unknown[];

  beforeEach(() => {
    lent = [];
    const rate = new SubmissionRate(500, 2_000, { monotonic: () => 0 });
    const loansOf = () => ({ given: [], received: [] });
    api = frontOf((router) =>
      loanRoutes(router, { lend: async (...given) => void lent.push(given), loansOf }, DOMAIN, rate),
    );
  });
  afterEach(() => api.close());

  async function post(change: object = {}, domain = DOMAIN) {
    const signature = await wallet.signTypedData(domain, LOAN_TYPES, LOAN);
    const payload = { ...LOAN, gameId: "0", until: "100", signature, ...change };
    return api.inject({ method: "POST", url: "/rollup/loans", payload });
  }

  it("recovers the delegator from the signature, which is bound to the terms and to this rollup's chain ID", async () => {
    expect((await post()).json()).to.deep.equal({ lender });
    expect(lent).to.deep.equal([[lender, LOAN]]);
    for (const response of [await post({ shareBps: 2_001 }), await post({}, { ...DOMAIN, chainId: 1n })]) {
      expect(response.json()).to.have.property("lender").that.does.not.equal(lender);
    }
  });

  it("responds with 400 to a malformed delegation", async () => {
    for (const change of [
      { borrower: LOAN.borrower.slice(2) },
      { borrower: ZeroAddress },
      { gameId: "1" },
      { shareBps: 10_001 },
      { until: "9".repeat(20) },
      { signature: "0x12" },
    ]) {
      expect((await post(change)).statusCode, JSON.stringify(change)).to.equal(400);
    }
    expect(lent).to.deep.equal([]);
  });

  it("responds with 429 after a burst of eight requests from one IP address", async () => {
    for (let i = 0; i < 8; i++) await post();
    expect([lent.length, (await post()).statusCode]).to.deep.equal([8, 429]);
  });
});
