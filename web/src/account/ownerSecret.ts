import { Signature } from "ethers";
import { UserFacingError } from "../ui/userFacingError";
import { keyWallet } from "../chain/keyWallet";
import type { ConnectedAccount } from "../chain/transact";
import { signTyped, type TypedData } from "../chain/wallet";
import { t } from "../ui/language";

/** The secrets of an account's owner, for one action. Each may prompt. */
export interface OwnerSecret {
  /** Returns the bytes that further keys are derived from: the private key, or else a wallet's signature of `data`. */
  material(data: TypedData): Promise<string>;
  sign(data: TypedData): Promise<string>;
}

/** A wallet keeps its key, but gives the same signature for the same data each time (RFC 6979). */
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

/** Returns the secrets of a key that the page can get. @param unlock Called once. */
export function keySecret({ site, address }: ConnectedAccount, unlock: () => Promise<string>): OwnerSecret {
  let key: Promise<string> | undefined;
  const material = () => (key ??= unlock());
  const wallet = keyWallet(site, { address, unlock: material });
  return { material, sign: (data) => signTyped({ address, wallet }, site.home, data) };
}
