import { Signature } from "ethers";
import { UserFacingError } from "../ui/userFacingError";
import { keyWallet } from "../chain/keyWallet";
import type { ConnectedAccount } from "../chain/transact";
import { signTyped, type TypedData } from "../chain/wallet";
import { t } from "../ui/language";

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
  const sign = async (data: TypedData): Promise<Signature> => {
    const signature = await signTyped(user, user.site.home, data);
    if (/^0x\w{128,130}$/.test(signature)) return Signature.from(signature);
    throw new UserFacingError(
      "NO_KEY",
      t("Smart contract accounts cannot use this feature. Sign in with a passkey or a regular wallet."),
    );
  };
  return {
    material: async (data) => (await sign(data)).compactSerialized,
    sign: async (data) => (await sign(data)).serialized,
  };
}

/**
 * Returns the `OwnerSecret` for an account whose private key is available to the web app.
 * @param unlock Returns the private key. It is called at most once.
 */
export function keySecret({ site, address }: ConnectedAccount, unlock: () => Promise<string>): OwnerSecret {
  let key: Promise<string> | undefined;
  const material = () => (key ??= unlock());
  const wallet = keyWallet(site, { address, unlock: material });
  return { material, sign: (data) => signTyped({ address, wallet }, site.home, data) };
}
