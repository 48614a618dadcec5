import { hexToBytes } from "../../protocol/hex";
import { hkdf } from "../keys/hkdf";

const LABEL = "cos-gamenet/chat/1";

/**
 * Derives the secret chat key by HKDF-SHA-256 without salt. Never change it: players would lose their friends.
 * @param material The owner's private key; or a wallet's compact signature of `secretData`. As 0x hex.
 */
export async function chatSecretOf(material: string): Promise<Uint8Array> {
  return hkdf(hexToBytes(material), LABEL, 32);
}
