import { Wallet, hexlify, randomBytes } from "ethers";

/** Returns a wallet with a random key. `Wallet.createRandom` is much slower, because it derives the key from a mnemonic. */
export function randomWallet(): Wallet {
  return new Wallet(hexlify(randomBytes(32)));
}
