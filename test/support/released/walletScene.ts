import { id } from "ethers";
import { DEV_MNEMONIC } from "../../../deploy/parameters/accounts";
import { keyOfWords } from "../../../sdk/keys/recoveryWords";
import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import type { keyWallet } from "../../../web/src/chain/keyWallet";
import type { Site } from "../../../web/src/chain/site";
import type { TypedData } from "../../../web/src/chain/wallet";
import { BrowserProfile } from "../web/browserProfile";

/** The parts of the web app that derive keys. */
interface App {
  readonly keyWallet: typeof keyWallet;
  remember(account: object): void;
  signInByWords(words: string): Promise<void>;
  ownWords(account: object): { words(): Promise<string> };
  currentSecret(user: object): { material(data: TypedData): Promise<string> };
  encrypted(user: object, file: File): Promise<File>;
  ownSafes(site: object, key: string): Promise<readonly { readonly safe: string }[]>;
}

export interface SignedIn {
  readonly app: App;
  readonly user: object;
}

const MODULES = [
  "account/currentSecret",
  "account/owner",
  "account/remembered",
  "chain/keyWallet",
  "features/people/savings/setUp",
  "features/world/files/privateFiles",
];

export const CHAIN_ID = 56;

/** Returns a fixed address for a contract's name. */
export const addressOf = (name: string): string => id(name).slice(0, 42);

export const openApp = (globals = {}): App => new BrowserProfile().open(MODULES, globals);

/** Signs the first account of the public test phrase in to the web app, with that phrase or through a wallet. */
export async function signedIn(by: "phrase" | "wallet"): Promise<SignedIn> {
  const app = openApp();
  const key = await keyOfWords(DEV_MNEMONIC);
  const { address } = nobleSignatures.keyOf(key);
  const site = { home: { chainId: CHAIN_ID }, contracts: { Files: addressOf("Files") } } as Site;
  if (by === "phrase") await app.signInByWords(DEV_MNEMONIC);
  else app.remember({ address, wallet: "test" });
  const wallet = app.keyWallet(site, { address, unlock: async () => key });
  return { app, user: { address, site, wallet, store: new BrowserProfile().localStorage } };
}
