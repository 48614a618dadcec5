import { hexlify } from "ethers";
import { nobleSignatures } from "../../../../sdk/keys/nobleSignatures";
import { HolderError } from "../../chain/holderError";
import { keyWallet } from "../../chain/keyWallet";
import type { Site } from "../../chain/site";
import type { Wallet } from "../../chain/wallet";
import { explain } from "../../shell/explain";

const TEST_KEY = "test-wallet";

/** Returns a wallet with a random key that this browser keeps in the clear, for local chains. */
export function testWallet(site: Site): Wallet {
  const secret = localStorage.getItem(TEST_KEY) ?? hexlify(crypto.getRandomValues(new Uint8Array(32)));
  localStorage.setItem(TEST_KEY, secret);
  return keyWallet(site, { address: nobleSignatures.keyOf(secret).address, unlock: async () => secret });
}

/** Returns the guest's key as a wallet, which asks for the passkey at each signature. */
export async function guestWallet(site: Site): Promise<Wallet> {
  const owner = (await import("../owner")).player.value;
  if (owner === undefined) throw new HolderError("NO_GUEST", "Load this page again to use your player’s key.");
  const unlock = (): Promise<string> =>
    owner.unlock().catch(async (cause: unknown) => {
      throw new HolderError("DECLINED", await explain(cause), { cause });
    });
  return keyWallet(site, { address: owner.address, unlock });
}
