import type { Shortfall } from "./shortfall";
import type { ConnectedAccount } from "./transact";

type AccountFunder = (user: ConnectedAccount, shortfall: Shortfall) => Promise<void>;

let installed: AccountFunder | undefined;

/** Registers the wallet feature's funder for the layers below it, which are not allowed to import it. */
export function installFunder(funder: AccountFunder): void {
  installed = funder;
}

/** Returns a copy of a connected account that offers to cover its shortfalls, instead of failing with `TOO_LITTLE`. */
export function withFunder(account: ConnectedAccount): ConnectedAccount {
  const funder = installed;
  const user: ConnectedAccount = { ...account, fund: funder && ((shortfall) => funder(user, shortfall)) };
  return user;
}
