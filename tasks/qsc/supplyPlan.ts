import type { Holding } from "../../protocol/token/allocation";
import type { Session } from "../session";

/** A new token's fixed supply, and the way in which it is divided. */
export interface SupplyPlan {
  readonly supply: bigint;
  /** Sends the transactions that the plan needs before the token exists, and returns the token's initial balances. */
  declare(symbol: string): Promise<Holding[]>;
}

/** Reads the file that was passed to `qsc:create --allocations`. It sends no transaction. */
export type SupplyPlanReader = (session: Session, file: string, decimals: bigint) => Promise<SupplyPlan>;
