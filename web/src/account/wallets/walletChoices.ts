import { signal } from "@preact/signals";
import type { Site } from "../../chain/site";
import type { Wallet } from "../../chain/wallet";
import { remembered } from "../remembered";

export interface WalletChoice {
  /** The same after a reload. */
  readonly id: string;
  readonly name: string;
  open(): Promise<Wallet>;
}

interface Announcement {
  readonly info?: { readonly rdns?: unknown; readonly name?: unknown };
  readonly provider?: Wallet;
}

const announced = signal<readonly WalletChoice[]>([]);

// EIP-6963. Icons are left out: they are data URLs, which the content security policy forbids.
addEventListener("eip6963:announceProvider", (event) => {
  const { info, provider } = (event as CustomEvent<Announcement | null>).detail ?? {};
  if (typeof info?.rdns !== "string" || typeof provider?.request !== "function") return;
  const choice = { id: `rdns:${info.rdns}`, name: `${info.name}`.slice(0, 40), open: async () => provider };
  if (announced.value.every(({ id }) => id !== choice.id)) announced.value = [...announced.value, choice];
});
dispatchEvent(new Event("eip6963:requestProvider"));

/** Returns this browser's wallets. Some wallets' own browsers announce nothing, and only set `window.ethereum`. */
export function installedWallets(): readonly WalletChoice[] {
  const { ethereum } = globalThis as { readonly ethereum?: Wallet };
  if (announced.value.length > 0 || ethereum === undefined) return announced.value;
  return [{ id: "injected", name: "This browser’s wallet", open: async () => ethereum }];
}

/** Returns the installed wallets, the key of a guest who has played here, and on local chains the test wallet. */
export function walletChoices(site: Site): readonly WalletChoice[] {
  const keys = () => import("./pageKeys");
  return [
    ...installedWallets(),
    ...(remembered.value
      ? [{ id: "guest", name: "My player’s key", open: async () => (await keys()).guestWallet(site) }]
      : []),
    ...(site.isLocal ? [{ id: "test", name: "Test wallet", open: async () => (await keys()).testWallet(site) }] : []),
  ];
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
