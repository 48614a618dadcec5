import { hexToBytes } from "../../protocol/hex";
import { hkdf } from "../keys/hkdf";

const LABEL = "cos-gamenet/chat/1";

/**
 * Derives the secret chat key with HKDF-SHA-256 and no salt. Never change this derivation, because players would get
 * new keys and lose their friends.
 * @param material The account owner's private key, or a wallet's compact signature of `secretData`, as 0x-prefixed hex.
 */
export async function chatSecretOf(material: string): Promise<Uint8Array> {
  return hkdf(hexToBytes(material), LABEL, 32);
}
