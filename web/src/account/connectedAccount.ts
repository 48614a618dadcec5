import { computed, effect } from "@preact/signals";
import { getAddress } from "ethers";
import { currentSite } from "../chain/currentSite";
import { UserFacingError } from "../ui/userFacingError";
import { withFunder } from "../chain/funder";
import type { Site } from "../chain/site";
import { connectAccount, type ConnectedAccount } from "../chain/transact";
import { askWallet, type Wallet } from "../chain/wallet";
import { explain } from "../chain/explain";
import type { Reviewer } from "../ui/review";
import { forget, remember, remembered, type Remembered } from "./remembered";
import { installedWallets, walletChoices } from "./wallets/walletChoices";
import { t } from "../ui/language";

const review: Reviewer = async (terms) => (await import("../chain/reviewPayment")).reviewPayment(terms);

/** The signed-in account, together with the wallet or key that signs for it. */
export const connectedAccount = computed(() => {
  const site = currentSite.value;
  const account = remembered.value;
  if (site === undefined || account === undefined) return undefined;
  return withFunder(
    connectAccount(site, { address: account.address, wallet: walletOf(site, account) }, localStorage, review),
  );
});

/**
 * Returns the connected account, prompting the user to sign in first if necessary. Rejects with `CANCELLED` if the user
 * cancels.
 */
export async function requireAccount(): Promise<ConnectedAccount> {
  if (remembered.value === undefined) await (await import("./SignInSheet")).signIn();
  if (connectedAccount.value === undefined) throw new UserFacingError("NO_SITE", t("This site only offers games."));
  return connectedAccount.value;
}

/**
 * Returns a wallet that connects on first use, so that browsing and playing neither open a wallet prompt nor load the
 * wallet code.
 */
function walletOf(site: Site, { wallet: id }: Remembered): Wallet {
  let opened: Wallet | undefined;
  const open = async (): Promise<Wallet> => {
    if (id === undefined) return ownKey(site);
    const choice = walletChoices(site).find((each) => each.id === id);
    if (choice !== undefined) return choice.open();
    throw new UserFacingError(
      "NO_WALLET",
      t("This account’s wallet was not found in this browser. Enable it and try again."),
    );
  };
  return {
    ...((id === undefined || id === "test") && { hasNoWindow: true }),
    async request(request) {
      opened ??= await open();
      const response = await opened.request(request);
      const isLocked = request.method === "eth_accounts" && (response as readonly string[]).length === 0;
      return isLocked ? opened.request({ method: "eth_requestAccounts", params: [] }) : response;
    },
  };
}

/**
 * Returns a wallet backed by the account's passkey or recovery phrase. With a passkey, it prompts the user for each
 * signature.
 */
async function ownKey(site: Site): Promise<Wallet> {
  const [{ keyWallet }, { ownWords }] = await Promise.all([import("../chain/keyWallet"), import("./owner")]);
  const { address, unlock } = ownWords(remembered.value as Remembered);
  const declined = async (cause: unknown): Promise<never> => {
    throw new UserFacingError("DECLINED", await explain(cause), { cause });
  };
  return keyWallet(site, { address, unlock: () => unlock().catch(declined) });
}

// Switch accounts when the user selects another address in their wallet. A locked wallet reports no address, in which
// case the current account stays signed in.
effect(() => {
  const { wallet: id, address } = remembered.value ?? {};
  const { provider } = installedWallets().find((each) => each.id === id) ?? {};
  if (provider === undefined || id === undefined) return undefined;
  let isFollowed = true;
  const follow = async (): Promise<void> => {
    const [selected] = await askWallet<readonly string[]>(provider, "eth_accounts").catch(() => []);
    if (!isFollowed || selected === undefined || getAddress(selected) === address) return;
    // The subscription belongs to the previous account.
    void import("./notifications").then(({ turnOffNotifications }) => turnOffNotifications());
    forget();
    remember({ address: getAddress(selected), wallet: id });
  };
  const onChange = (): void => void follow();
  provider.on?.("accountsChanged", onChange);
  onChange();
  return () => {
    isFollowed = false;
    provider.removeListener?.("accountsChanged", onChange);
  };
});
