import type { ConnectedAccount } from "../../../chain/transact";
import type { OnSigned, Wallet } from "../../../chain/wallet";
import { t } from "../../../ui/language";
import { UserFacingError } from "../../../ui/userFacingError";

/**
 * Returns a copy of a connected account that signs nothing and opens no sheet once `signal` is aborted. It rejects with
 * `CANCELLED` instead, which tells the journal that nothing was sent.
 */
export function cancellable(user: ConnectedAccount, signal: AbortSignal): ConnectedAccount {
  const check = (): void => {
    if (signal.aborted) throw new UserFacingError("CANCELLED", t("Cancelled."));
  };
  const checked =
    <Input, Output>(call: (input: Input) => Output) =>
    (input: Input): Output => {
      check();
      return call(input);
    };
  const request: Wallet["request"] = async ({ method, params = [] }) => {
    check();
    // A wallet without a window calls `OnSigned` just before it broadcasts, which is the last chance to stop.
    const guarded = params.map((each) => (typeof each === "function" ? checked(each as OnSigned) : each));
    const response = await user.wallet.request({ method, params: guarded });
    // A signature can still be discarded, but the hash of a sent transaction must reach the journal.
    if (method !== "eth_sendTransaction") check();
    return response;
  };
  const { wallet, review, fund } = user;
  return { ...user, wallet: { ...wallet, request }, review: checked(review), fund: fund && checked(fund) };
}
