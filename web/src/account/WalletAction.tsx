import type { Call } from "../chain/chain";
import type { Site } from "../chain/site";
import { transact, type Action } from "../chain/transact";
import { ActionForm } from "../chain/useAction";
import { connectedAccount, requireAccount } from "./connectedAccount";
import { Unfinished } from "./wallets/Unfinished";

interface WalletActionProps {
  readonly label: string;
  /** Builds the transaction for the account that will send it. */
  readonly call: (account: string, site: Site) => Promise<Call>;
  readonly terms: (site: Site) => Promise<Action["terms"]>;
}

/**
 * A button that sends one transaction, for pages that use neither `SiteFrame` nor `AccountFrame`. It also lists the
 * account's pending transactions.
 */
export function WalletAction({ label, call, terms }: WalletActionProps) {
  const action = async (): Promise<void> => {
    const user = await requireAccount();
    await transact(user, { label, call: await call(user.address, user.site), terms: await terms(user.site) });
  };
  return (
    <>
      <ActionForm look="primary" label={label} action={action} />
      {connectedAccount.value && <Unfinished user={connectedAccount.value} />}
    </>
  );
}
