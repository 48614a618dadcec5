import { keyWallet } from "../chain/keyWallet";
import { signWithOwnKey } from "../chain/ownKey";
import type { ConnectedAccount } from "../chain/transact";
import { signTyped, type TypedData } from "../chain/wallet";

/** Gives access to an account owner's secrets for the duration of one action. Each method may prompt the user. */
export interface OwnerSecret {
  /**
   * Returns the secret from which other keys are derived. This is the private key if it is available, and otherwise the
   * wallet's signature of `data`.
   */
  material(data: TypedData): Promise<string>;
  sign(data: TypedData): Promise<string>;
}

/**
 * Returns the `OwnerSecret` for an external wallet. A wallet does not reveal its key, but its signatures are
 * deterministic (RFC 6979), so they can serve as key material.
 */
export function walletSecret(user: ConnectedAccount): OwnerSecret {
  return {
    material: async (data) => (await signWithOwnKey(user, data)).compactSerialized,
    sign: async (data) => (await signWithOwnKey(user, data)).serialized,
  };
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
