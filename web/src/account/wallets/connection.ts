import { batch, effect, signal } from "@preact/signals";
import { getAddress } from "ethers";
import type { Site } from "../../chain/site";
import { holderOf, type Holder } from "../../chain/transact";
import { askWallet, type Wallet } from "../../chain/wallet";
import { currentSite } from "../../chain/currentSite";
import { review } from "../../ui/ReviewSheet";
import { walletChoices, type WalletChoice } from "./walletChoices";

const REMEMBERED = "wallet";
const EVENTS = ["accountsChanged", "chainChanged"];
/** Time for the remembered wallet to answer before pages show themselves without it. */
const RESTORE_MS = 2_000;

/** The chosen wallet, and the chain that it has selected. */
export const connection = signal<{ readonly choice: WalletChoice; readonly chainId: number } | undefined>(undefined);
/** The selected account; undefined without a wallet, and while it is locked. */
export const currentHolder = signal<Holder | undefined>(undefined);
export const isRestoring = signal(localStorage.getItem(REMEMBERED) !== null);

/** The wallet whose changes are followed. */
let followed: { readonly site: Site; stop(): void } | undefined;

/** Asks a wallet for an account, and remembers the choice. */
export async function connect(site: Site, choice: WalletChoice): Promise<void> {
  const wallet = await choice.open();
  await askWallet(wallet, "eth_requestAccounts");
  localStorage.setItem(REMEMBERED, choice.id);
  await follow(site, choice, wallet);
}

export function disconnect(): void {
  localStorage.removeItem(REMEMBERED);
  followed?.stop();
  followed = undefined;
  batch(() => (connection.value = currentHolder.value = undefined));
}

async function follow(site: Site, choice: WalletChoice, wallet: Wallet): Promise<void> {
  let reads = 0;
  const read = async (): Promise<void> => {
    const own = ++reads;
    const [[account], chainId] = await Promise.all([
      askWallet<readonly string[]>(wallet, "eth_accounts").catch(() => []),
      askWallet(wallet, "eth_chainId").then(Number, () => 0),
    ]);
    if (own !== reads || followed !== following) return;
    const [address, before] = [account && getAddress(account), currentHolder.peek()];
    batch(() => {
      connection.value = { choice, chainId };
      isRestoring.value = false;
      if (before?.address === address && before?.wallet === wallet && before.site === site) return;
      currentHolder.value = address ? holderOf(site, { wallet, address }, localStorage, review) : undefined;
    });
  };
  const following = { site, stop: () => EVENTS.forEach((event) => wallet.removeListener?.(event, read)) };
  followed?.stop();
  followed = following;
  for (const event of EVENTS) wallet.on?.(event, read);
  await read();
}

// Returns to the remembered wallet without a prompt, as soon as it has announced itself.
effect(() => {
  const site = currentSite.value;
  if (site === undefined) return;
  setTimeout(() => (isRestoring.value = false), RESTORE_MS);
  const isRemembered = ({ id }: WalletChoice): boolean => id === localStorage.getItem(REMEMBERED);
  const choice = walletChoices(site).find(isRemembered);
  choice
    ?.open()
    .then((wallet) => (followed?.site !== site && isRemembered(choice) ? follow(site, choice, wallet) : undefined))
    .catch(() => undefined);
});
