import type { Call } from "../../chain/chain";
import { transact } from "../../chain/transact";
import { currentHolder } from "./connection";
import { currentSite } from "../../chain/currentSite";
import { Unfinished } from "./Unfinished";
import { ActionForm } from "../../ui/useAction";
import { WalletPicker } from "./WalletPicker";

interface WalletActionProps {
  readonly label: string;
  /** The transaction, or a function that makes it for the sender. */
  readonly call: Call | ((account: string) => Promise<Call>);
  readonly onDone?: () => void;
}

/** A button that sends one transaction, for pages without a wallet of their own; it offers the wallets first. */
export function WalletAction({ label, call, onDone }: WalletActionProps) {
  const [site, holder] = [currentSite.value, currentHolder.value];
  if (site === undefined) return null;
  if (holder === undefined) return <WalletPicker site={site} />;
  const action = async (): Promise<void> => {
    await transact(holder, { label, call: typeof call === "function" ? await call(holder.address) : call });
    onDone?.();
  };
  return (
    <>
      <ActionForm look="primary" label={label} action={action} />
      <Unfinished holder={holder} />
    </>
  );
}
