import { signal } from "@preact/signals";
import type { Site } from "../../chain/site";
import type { Wallet } from "../../chain/wallet";
import { t } from "../../ui/language";
import { shorten } from "../../../../protocol/shorten";

export interface WalletChoice {
  /** Identifies the wallet. It stays the same across page reloads. */
  readonly id: string;
  readonly name: string;
  /** The EIP-1193 provider. It is set only for an installed wallet. */
  readonly provider?: Wallet;
  readonly open: () => Promise<Wallet>;
}

interface Announcement {
  readonly info?: { readonly rdns?: unknown; readonly name?: unknown };
  readonly provider?: Wallet;
}

const announced = signal<readonly WalletChoice[]>([]);

// Discover installed wallets through EIP-6963.
addEventListener("eip6963:announceProvider", (event) => {
  const { info, provider } = (event as CustomEvent<Announcement | null>).detail ?? {};
  if (typeof info?.rdns !== "string" || typeof provider?.request !== "function") return;
  const choice = { id: `rdns:${info.rdns}`, name: shorten(`${info.name}`, 40), provider, open: async () => provider };
  if (announced.value.every(({ id }) => id !== choice.id)) announced.value = [...announced.value, choice];
});
dispatchEvent(new Event("eip6963:requestProvider"));

/**
 * Returns the wallets installed in this browser. It falls back to `window.ethereum`, because some wallets' in-app
 * browsers do not announce themselves through EIP-6963.
 */
export function installedWallets(): readonly WalletChoice[] {
  const { ethereum } = globalThis as { readonly ethereum?: Wallet };
  if (announced.value.length > 0 || ethereum === undefined) return announced.value;
  return [{ id: "injected", name: t("Browser wallet"), provider: ethereum, open: async () => ethereum }];
}

/** Returns the installed wallets, and on local chains the test wallet. */
export function walletChoices(site: Site): readonly WalletChoice[] {
  const open = async (): Promise<Wallet> => (await import("./testWallet")).testWallet(site);
  return [...installedWallets(), ...(site.isLocal ? [{ id: "test", name: t("Test wallet"), open }] : [])];
}

/** Returns deep links that open a page in the in-app browsers of mobile wallets, keyed by wallet name. */
export function phoneLinks({
  href,
  host,
  pathname,
}: Pick<URL, "href" | "host" | "pathname">): Readonly<Record<string, string>> {
  return {
    MetaMask: `https://metamask.app.link/dapp/${host}${pathname}`,
    "Trust Wallet": `https://link.trustwallet.com/open_url?coin_id=20000714&url=${encodeURIComponent(href)}`,
    "Coinbase Wallet": `https://go.cb-w.com/dapp?cb_url=${encodeURIComponent(href)}`,
  };
}
