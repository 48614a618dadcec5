import type { Transaction, TransactionKind } from "../../../../protocol/layer2/transactions/transactions";
import { growingCache } from "../../../../runtime/growingCache";
import { subscriberOf } from "../../../../runtime/http/clientIp";
import type { Clock } from "../../../../runtime/ports";

/**
 * A reason to accept a transaction when there is no gas for free traffic. An `exit` releases or protects its sender's
 * funds, a `payout` is an exit that is too valuable to send in floods, and `play` continues a game in progress.
 */
export type Need = "exit" | "payout" | "play";

/** The need that each kind of transaction serves. The others can wait. */
const NEEDS: Readonly<Partial<Record<TransactionKind, Need>>> = {
  Withdraw: "exit",
  ItemWithdraw: "exit",
  SessionLeave: "exit",
  RevokeKey: "exit",
  ChangeOwner: "exit",
  SessionMove: "play",
  SessionTimeout: "play",
  SessionSettle: "play",
  GrantKey: "play",
  GiveSeat: "play",
};

/** A withdrawal is locked for seven days, so a flood that fills the ration with these ties up more than 1,200 BNB. */
const MIN_PAYOUT_WEI = 10n ** 15n;
const BNB = 0;

/** @param assetOf Returns the asset of a balance. */
export function needOf(transaction: Transaction, assetOf: (balance: number) => number | undefined): Need | undefined {
  const isPayout =
    transaction.kind === "Withdraw" && transaction.amount >= MIN_PAYOUT_WEI && assetOf(transaction.from) === BNB;
  return isPayout ? "payout" : NEEDS[transaction.kind];
}

interface Ration {
  readonly everyMs: number;
  readonly burst: number;
}

/** The rations of each need. At these rates, the default reserve lasts for hours under a flood. */
const SIGNER: Ration = { everyMs: 5_000, burst: 20 };
const ADDRESS: Ration = { everyMs: 2_500, burst: 40 };
const EVERYBODY: Ration = { everyMs: 500, burst: 200 };
const MAX_PARTIES = 100_000;

/** The sender of a transaction, and the need that the transaction serves. */
export interface Claimant {
  readonly source: string;
  readonly signer?: string;
  readonly need?: Need | undefined;
}

/** Limits the transactions that are accepted only for their need, so that tiny withdrawals cannot drain the reserve. */
export class Rations {
  /** The time at which each party's ration is whole again. */
  private readonly wholeAt = growingCache<string, number>(MAX_PARTIES);

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  has(claimant: Claimant): boolean {
    if (claimant.need === undefined) return false;
    const now = this.clock.monotonic();
    return rationsOf(claimant).every(
      ([party, { everyMs, burst }]) => (this.wholeAt.get(party) ?? now) + everyMs <= now + burst * everyMs,
    );
  }

  draw(claimant: Claimant): void {
    const now = this.clock.monotonic();
    for (const [party, { everyMs }] of rationsOf(claimant)) {
      this.wholeAt.set(party, Math.max(now, this.wholeAt.get(party) ?? now) + everyMs);
    }
  }
}

function rationsOf({ source, signer, need }: Claimant): readonly (readonly [party: string, ration: Ration])[] {
  const shared = [
    [`${need}`, EVERYBODY],
    [`${need} address ${subscriberOf(source)}`, ADDRESS],
  ] as const;
  return signer === undefined ? shared : [...shared, [`${need} signer ${signer}`, SIGNER]];
}
