import { ZeroAddress } from "ethers";
import type { AcceptedLoan, Loan, OwnerLoans } from "../../../../protocol/layer2/loan";
import { HttpError } from "../../../../runtime/http/httpError";
import type { Clock } from "../../../../runtime/ports";
import { Mutex } from "../../../../sdk/mutex";
import type { StakeSource } from "../sequencerPorts";
import type { Lent, LoanStore } from "../storage/loanStore";
import { STAKED_CLOCK, type Quota } from "./quotas";

/** Maximum quota delegations per lender and per borrower. At a borrower's limit, a larger one replaces the smallest. */
const MAX_OF_PARTY = 16;
/** Maximum quota delegations in total. At this limit, a larger delegation replaces the smallest one. */
const MAX_LOANS = 10_000;
const MAX_LOAN_SECONDS = 366 * 86_400;
const BPS = 10_000;
/** Precedes the game ID in the recipient of a delegation to a game. */
const GAME_PREFIX = "game-";

/**
 * Computes transaction quotas from staked COS. An owner has the quota of its own stake, minus what it has delegated to
 * others, plus what others have delegated to it.
 */
export class Shares {
  private readonly loans = new Map<string, Lent>();
  /** Delegations by party. Each one is listed under `from <lender>` and under its borrower. */
  private readonly parties = new Map<string, readonly Lent[]>();
  /** Ensures that delegations are stored one at a time. */
  private readonly writing = new Mutex();

  private stored: LoanStore | undefined;

  constructor(
    private readonly stakes: StakeSource,
    private readonly clock: Pick<Clock, "now">,
  ) {}

  /** Replaces all delegations with those in `store`, in which later ones are then stored too. */
  load(store: LoanStore): Promise<void> {
    return this.writing.runExclusive(async () => {
      const loans = await store.all();
      for (const each of [this.loans, this.parties]) each.clear();
      for (const loan of loans) this.add(loan);
      this.stored = store;
    });
  }

  /** @param owner The owner's address, in lowercase. */
  ofOwner(owner: string): readonly Quota[] {
    return [...this.ofStaker(owner), ...this.borrowedBy(owner)];
  }

  ofGame(gameId: bigint): readonly Quota[] {
    const developer = this.stakes.developerOf(gameId);
    return [
      ...this.borrowedBy(`${GAME_PREFIX}${gameId}`),
      ...(developer === undefined ? [] : this.ofStaker(developer)),
    ];
  }

  /** @param owner The owner's address, in lowercase. */
  loansOf(owner: string): OwnerLoans {
    return { given: this.running(`from ${owner}`).map(termsOf), received: this.running(owner).map(termsOf) };
  }

  /**
   * Stores a quota delegation that `lender` has signed.
   * @throws An `HttpError` that explains the remedy, if the delegation is rejected.
   */
  async lend(lender: string, { borrower, gameId, shareBps, until }: Loan): Promise<void> {
    const now = this.clock.now() / 1_000;
    if (until <= now || until > now + MAX_LOAN_SECONDS) {
      throw rejection("The quota delegation must end within the next year.");
    }
    const share = await this.stakes.readShare(lender);
    if (share === 0) {
      throw rejection(`The signer ${lender} has no staked COS. Stake COS, or sign again with an account that has.`);
    }
    if (gameId !== 0n) await this.requireGame(gameId);
    const to = gameId === 0n ? borrower.toLowerCase() : `${GAME_PREFIX}${gameId}`;
    const name = `${lender}-${to}-${shareBps}-${until}.json`;
    const loan = { name, lender, to, shareBps, until: Number(until), size: (share * shareBps) / BPS };
    return this.writing.runExclusive(() => this.store(loan));
  }

  private async requireGame(gameId: bigint): Promise<void> {
    const exists = await this.stakes.hasGame(gameId).catch(() => {
      throw new HttpError(503, "RPC_UNAVAILABLE", `The sequencer could not look up game ${gameId}. Try again later.`);
    });
    if (!exists) throw rejection(`Game ${gameId} does not exist. Check the game ID, or register the game first.`);
  }

  private async store(loan: Lent): Promise<void> {
    const { stored } = this;
    if (stored === undefined) throw new TypeError("internal error: the quota delegations have not been loaded");
    for (const old of this.loans.values()) if (!this.isRunning(old)) await this.remove(old, stored);
    if (this.loans.has(loan.name)) return;
    const lent = this.running(`from ${loan.lender}`);
    if (lent.length >= MAX_OF_PARTY || sumOfShares(lent) + loan.shareBps > BPS) {
      throw rejection(
        `A staker can delegate at most 100% of its quota, in at most ${MAX_OF_PARTY} delegations. Wait until one ` +
          `has ended.`,
      );
    }
    const borrowed = this.running(loan.to);
    const rivals =
      borrowed.length >= MAX_OF_PARTY ? borrowed : this.loans.size >= MAX_LOANS ? [...this.loans.values()] : [];
    const smallest = rivals.reduce((a, b) => (b.size < a.size ? b : a), loan);
    if (rivals.length > 0 && smallest === loan) {
      throw rejection("There are too many larger quota delegations. Delegate a larger share.");
    }
    if (rivals.length > 0) await this.remove(smallest, stored);
    await stored.put(loan);
    this.add(loan);
  }

  private ofStaker(staker: string): readonly Quota[] {
    return this.quota(`own ${staker}`, staker, BPS - sumOfShares(this.running(`from ${staker}`)));
  }

  private borrowedBy(borrower: string): readonly Quota[] {
    return this.running(borrower).flatMap(({ name, lender, shareBps }) => this.quota(name, lender, shareBps));
  }

  private quota(key: string, staker: string, shareBps: number): readonly Quota[] {
    const whole = STAKED_CLOCK * this.stakes.shareOf(staker);
    const perSecond = (whole * shareBps) / BPS;
    return perSecond > 0 ? [[key, perSecond, [`stake ${staker}`, whole]]] : [];
  }

  private running(party: string): readonly Lent[] {
    return this.parties.get(party)?.filter((loan) => this.isRunning(loan)) ?? [];
  }

  private isRunning({ until }: Lent): boolean {
    return this.clock.now() < until * 1_000;
  }

  private add(loan: Lent): void {
    this.loans.set(loan.name, loan);
    for (const party of partiesOf(loan)) this.parties.set(party, [...(this.parties.get(party) ?? []), loan]);
  }

  private async remove(loan: Lent, stored: LoanStore): Promise<void> {
    await stored.remove(loan);
    this.loans.delete(loan.name);
    for (const party of partiesOf(loan)) {
      const rest = this.parties.get(party)?.filter((other) => other !== loan) ?? [];
      if (rest.length === 0) this.parties.delete(party);
      else this.parties.set(party, rest);
    }
  }
}

function termsOf({ lender, to, shareBps, until }: Lent): AcceptedLoan {
  const isForGame = to.startsWith(GAME_PREFIX);
  return {
    lender,
    borrower: isForGame ? ZeroAddress : to,
    gameId: isForGame ? BigInt(to.slice(GAME_PREFIX.length)) : 0n,
    shareBps,
    until: BigInt(until),
  };
}

const partiesOf = ({ lender, to }: Lent): readonly string[] => [`from ${lender}`, to];
const sumOfShares = (loans: readonly Lent[]): number => loans.reduce((sum, { shareBps }) => sum + shareBps, 0);
const rejection = (message: string): HttpError => new HttpError(400, "LOAN_REJECTED", message);
