import { MaxUint256, toBeHex } from "ethers";
import { CID, digestOf } from "../../files/cid";

/**
 * Returns the subject by which `Files` names a file, a parcel or a work; undefined for any other text.
 * @param text A CID, an item's decimal id, or the subject itself in hex.
 */
export function parseSubject(text: string): string | undefined {
  if (CID.test(text)) return digestOf(text);
  if (/^0x[0-9a-f]{64}$/i.test(text)) return text.toLowerCase();
  // An id begins with its game's number, 192 bits up: a short number is a mistake, which would cost the fee.
  return /^[1-9]\d{57,77}$/.test(text) && BigInt(text) <= MaxUint256 ? toBeHex(text, 32) : undefined;
}
