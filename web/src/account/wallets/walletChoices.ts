import { signal } from "@preact/signals";
import type { Site } from "../../chain/site";
import type { Wallet } from "../../chain/wallet";
import { t } from "../../ui/language";

export interface WalletChoice {
  /** The same after a reload. */
  readonly id: string;
  readonly name: string;
  /** Set for an installed wallet. */
  readonly provider?: Wallet;
  readonly open: () => Promise<Wallet>;
}

interface Announcement {
  readonly info?: { readonly rdns?: unknown; readonly name?: unknown };
  readonly provider?: Wallet;
}

const announced = signal<readonly WalletChoice[]>([]);

// EIP-6963.
addEventListener("eip6963:announceProvider", (event) => {
  const { info, provider } = (event as CustomEvent<Announcement | null>).detail ?? {};
  if (typeof info?.rdns !== "string" || typeof provider?.request !== "function") return;
  const choice = { id: `rdns:${info.rdns}`, name: `${info.name}`.slice(0, 40), provider, open: async () => provider };
  if (announced.value.every(({ id }) => id !== choice.id)) announced.value = [...announced.value, choice];
});
dispatchEvent(new Event("eip6963:requestProvider"));

/** Returns this browser's wallets. Some wallets' own browsers announce nothing, and only set `window.ethereum`. */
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

/** Returns links that open a page in the browsers of wallets on a phone, by the wallet's name. */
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
