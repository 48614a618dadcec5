import { hexToBytes } from "../../protocol/hex";

const LABEL = "cos-gamenet/chat/1";

/**
 * Derives the secret chat key by HKDF-SHA-256 without salt. Never change it: players would lose their friends.
 * @param material The owner's private key; or a wallet's compact signature of `secretData`. As 0x hex.
 */
export async function chatSecretOf(material: string): Promise<Uint8Array> {
  const key = await crypto.subtle.importKey("raw", Uint8Array.from(hexToBytes(material)), "HKDF", false, [
    "deriveBits",
  ]);
  const info = Uint8Array.from(new TextEncoder().encode(LABEL));
  const hkdf = { name: "HKDF", hash: "SHA-256", salt: new Uint8Array(), info };
  return new Uint8Array(await crypto.subtle.deriveBits(hkdf, key, 256));
}
