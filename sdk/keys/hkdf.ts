/** Derives `length` bytes from a secret with HKDF-SHA-256, using `label` as the `info` parameter. */
export async function hkdf(
  secret: Uint8Array,
  label: string,
  length: number,
  salt = new Uint8Array(),
): Promise<Uint8Array> {
  const key = await crypto.subtle.importKey("raw", Uint8Array.from(secret), "HKDF", false, ["deriveBits"]);
  const info = Uint8Array.from(new TextEncoder().encode(label));
  return new Uint8Array(await crypto.subtle.deriveBits({ name: "HKDF", hash: "SHA-256", salt, info }, key, 8 * length));
}
