import { hexlify } from "ethers";
import { nobleSignatures } from "../../../../sdk/keys/nobleSignatures";
import { keyWallet } from "../../chain/keyWallet";
import type { Site } from "../../chain/site";
import type { Wallet } from "../../chain/wallet";

const TEST_KEY = "test-wallet";

/** Returns a wallet for local chains only. Its random key is stored unencrypted in this browser. */
export function testWallet(site: Site): Wallet {
  const secret = localStorage.getItem(TEST_KEY) ?? hexlify(crypto.getRandomValues(new Uint8Array(32)));
  localStorage.setItem(TEST_KEY, secret);
  return keyWallet(site, { address: nobleSignatures.keyOf(secret).address, unlock: async () => secret });
}
