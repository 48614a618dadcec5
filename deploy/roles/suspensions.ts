import type { Provider } from "ethers";
import type { ContractTypes } from "../contracts";

/** An account that the security council has suspended from scheduling calls. */
export interface Suspension {
  readonly account: string;
  /** The Unix time from which the account can schedule calls again. */
  readonly until: bigint;
}

/** Returns the suspensions of those `accounts` that are suspended as of the latest block. */
export async function readSuspensions(
  manager: ContractTypes["AccessManager"],
  provider: Provider,
  accounts: readonly string[],
): Promise<readonly Suspension[]> {
  const now = (await provider.getBlock("latest"))?.timestamp ?? 0;
  const suspensions: Suspension[] = [];
  for (const account of new Set(accounts)) {
    const until = await manager.suspendedUntil(account);
    if (until > now) suspensions.push({ account, until });
  }
  return suspensions;
}
