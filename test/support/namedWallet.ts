import { Wallet, id } from "ethers";

const wallets = new Map<string, Wallet>();

/** Returns the wallet whose key is the hash of `name`. Each is created once, because deriving its address is slow. */
export function namedWallet(name: string): Wallet {
  const wallet = wallets.get(name) ?? new Wallet(id(name));
  wallets.set(name, wallet);
  return wallet;
}
