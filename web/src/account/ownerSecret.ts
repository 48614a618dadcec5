import { id } from "ethers";
import { keyWallet } from "../chain/keyWallet";
import { signWithOwnKey } from "../chain/ownKey";
import type { ConnectedAccount } from "../chain/transact";
import { signTyped, type TypedData } from "../chain/wallet";
import { t } from "../ui/language";
import { UserFacingError } from "../ui/userFacingError";

/** Gives access to an account owner's secrets for the duration of one action. Each method may prompt the user. */
export interface OwnerSecret {
  /**
   * Returns the secret from which other keys are derived. This is the private key if it is available, and otherwise the
   * wallet's signature of `data`.
   */
  material(data: TypedData): Promise<string>;
  sign(data: TypedData): Promise<string>;
}

/** Returns the `OwnerSecret` for an external wallet, which does not reveal its key. */
export function walletSecret(user: ConnectedAccount): OwnerSecret {
  return {
    material: (data) => repeatableSignature(user, data),
    sign: async (data) => (await signWithOwnKey(user, data)).serialized,
  };
}

/**
 * Returns a signature that can serve as key material. Most wallets always sign the same data in the same way (RFC 6979),
 * but one that splits its key among several parties never does. So a browser asks twice before a secret's first use.
 * @throws UserFacingError `NO_KEY` if the signatures differ.
 */
async function repeatableSignature(user: ConnectedAccount, data: TypedData): Promise<string> {
  const sign = async (): Promise<string> => (await signWithOwnKey(user, data)).compactSerialized;
  const material = await sign();
  // The key's name is a hash of the secret, so it reveals nothing, and a different signature does not find it.
  const key = `repeated:${id(`repeated signature ${material}`).slice(0, 34)}`;
  if (user.store.getItem(key) !== null) return material;
  if (material !== (await sign())) {
    throw new UserFacingError(
      "NO_KEY",
      t(
        "This wallet signs differently each time, so it cannot keep a secret for this feature. Use a passkey or another wallet.",
      ),
    );
  }
  user.store.setItem(key, "");
  return material;
}

/**
 * Returns the `OwnerSecret` for an account whose private key is available to the web app.
 * @param unlock Returns the private key. It is called at most once.
 */
export function keySecret({ site, address }: ConnectedAccount, unlock: () => Promise<string>): OwnerSecret {
  let key: Promise<string> | undefined;
  const material = () => {
    key ??= unlock();
    return key;
  };
  const wallet = keyWallet(site, { address, unlock: material });
  return { material, sign: (data) => signTyped({ address, wallet }, site.home, data) };
}
