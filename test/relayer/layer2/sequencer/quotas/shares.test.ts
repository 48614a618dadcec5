import { expect } from "chai";
import { readdirSync } from "node:fs";
import { ZeroAddress, toBeHex } from "ethers";
import type { Loan } from "../../../../../protocol/layer2/loan";
import { Quotas, type Quota } from "../../../../../relayer/layer2/sequencer/quotas/quotas";
import { Shares } from "../../../../../relayer/layer2/sequencer/quotas/shares";
import { loanFiles } from "../../../../../relayer/layer2/sequencer/storage/loanFiles";
import type { HttpError } from "../../../../../runtime/http/httpError";
import { newDirectory } from "../../../../support/layer2/sequencer";
import { DEFAULTS } from "../../../../support/layer2/sequencerScene";

/** An owner has as many thousandths of all stakes as its address says. */
const staker = (thousandths: number): string => toBeHex(thousandths, 20);
const shareOf = (owner: string): number => Number(owner) / 1_000;
const LENDER = staker(10);
const BORROWER = staker(0);
const DEVELOPER = staker(2);
const rates = (quotas: readonly Quota[]): readonly number[] => quotas.map(([, perSecond]) => Math.round(perSecond));

describe("Sequencer Shares: delegating a staker's transaction quota", () => {
  let seconds: number;
  let directory: string;
  let shares: Shares;
  let hasGame: (gameId: bigint) => Promise<boolean>;

  async function load(): Promise<void> {
    const stakes = {
      shareOf,
      readShare: async (owner: string) => shareOf(owner),
      developerOf: () => DEVELOPER,
      hasGame: (gameId: bigint) => hasGame(gameId),
    };
    shares = new Shares(stakes, { now: () => 1_000 * seconds });
    await shares.load(loanFiles(directory));
  }

  beforeEach(() => {
    seconds = 0;
    directory = newDirectory();
    hasGame = async (gameId) => gameId <= 7n;
    return load();
  });

  const lend = (terms: Partial<Loan> = {}, lender = LENDER): Promise<string> =>
    shares.lend(lender, { borrower: BORROWER, gameId: 0n, shareBps: 2_000, until: 100n, ...terms }).then(
      () => "taken",
      (error: HttpError) => error.code,
    );

  const all = () => [shares.ofOwner(LENDER), shares.ofOwner(BORROWER), shares.ofGame(7n)].map(rates);

  it("delegates quota to an account or a game until the expiry, ignores a duplicate, and keeps delegations across a restart", async () => {
    expect(all()).to.deep.equal([[5_000], [], [1_000]]);
    const toGame = { borrower: ZeroAddress, gameId: 7n, shareBps: 5_000, until: 200n };
    expect(await Promise.all([lend(), lend(), lend(toGame)])).to.deep.equal(["taken", "taken", "taken"]);
    seconds = 99;
    expect(all()).to.deep.equal([[1_500], [1_000], [2_500, 1_000]]);
    await load();
    expect(all()).to.deep.equal([[1_500], [1_000], [2_500, 1_000]]);
    seconds = 100;
    expect(all()).to.deep.equal([[2_500], [], [2_500, 1_000]]);
    await lend({ until: 300n });
    expect(readdirSync(directory)).to.have.length(2);
  });

  it("rejects a delegation to an unknown game with LOAN_REJECTED, and with RPC_UNAVAILABLE if the game lookup fails", async () => {
    expect(await lend({ borrower: ZeroAddress, gameId: 8n })).to.equal("LOAN_REJECTED");
    hasGame = () => Promise.reject(new Error("refused"));
    expect(await lend({ borrower: ZeroAddress, gameId: 7n })).to.equal("RPC_UNAVAILABLE");
    expect(readdirSync(directory)).to.deep.equal([]);
    expect(await lend()).to.equal("taken");
  });

  it("lists a delegation as given and as received until it expires", async () => {
    const toOwner = { lender: LENDER, borrower: BORROWER, gameId: 0n, shareBps: 2_000, until: 100n };
    const toGame = { lender: LENDER, borrower: ZeroAddress, gameId: 7n, shareBps: 5_000, until: 200n };
    await lend(toOwner);
    await lend(toGame);
    expect(shares.loansOf(LENDER)).to.deep.equal({ given: [toOwner, toGame], received: [] });
    expect(shares.loansOf(BORROWER)).to.deep.equal({ given: [], received: [toOwner] });
    seconds = 100;
    expect(shares.loansOf(LENDER).given).to.deep.equal([toGame]);
    expect(shares.loansOf(BORROWER).received).to.deep.equal([]);
  });

  it("rejects a delegation without a stake, with an expiry in the past or over a year away, or above 100% in total", async () => {
    const rejections = [
      await lend({}, BORROWER),
      await lend({ until: 0n }),
      await lend({ until: 366n * 86_400n + 1n }),
    ];
    expect(await lend()).to.equal("taken");
    expect([...rejections, await lend({ shareBps: 8_001 })]).to.deep.equal(Array(4).fill("LOAN_REJECTED"));
    expect(await lend({ shareBps: 8_000 })).to.equal("taken");
    expect(all()[0]).to.deep.equal([]);
  });

  it("limits a staker to 16 delegations, and keeps only a recipient's 16 largest", async () => {
    for (let shareBps = 101; shareBps <= 116; shareBps++) await lend({ shareBps });
    expect(await lend({ borrower: DEVELOPER, shareBps: 1 })).to.equal("LOAN_REJECTED");
    expect([await lend({ shareBps: 1 }, DEVELOPER), await lend({}, DEVELOPER)]).to.deep.equal([
      "LOAN_REJECTED",
      "taken",
    ]);
    await load();
    expect(rates(shares.ofOwner(BORROWER)))
      .to.have.length(16)
      .and.include(200);
    expect(Math.min(...shares.ofOwner(BORROWER).map(([, perSecond]) => perSecond))).to.equal(51);
  });

  it("gives the recipient no more than the staker's own quota if the staker makes a new delegation every second", async () => {
    const quotas = new Quotas(DEFAULTS.quotas, { monotonic: () => 1_000 * seconds }, { isOnReserve: () => false });
    let used = 0;
    for (; seconds <= 20; seconds++) {
      await lend({ shareBps: 10_000, until: BigInt(seconds + 1) });
      const payer = { source: "here", own: shares.ofOwner(BORROWER) };
      for (let paid = quotas.take(payer, 1_000); paid?.by === "stake"; paid = quotas.take(payer, 1_000)) {
        quotas.settle(paid, 1_000, 0, true);
        used += 1_000;
      }
    }
    expect(used).to.equal(5_000 * (10 + 20));
  });
});
