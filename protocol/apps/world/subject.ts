import { MaxUint256, toBeHex } from "ethers";
import { CID, digestOf } from "../../files/cid";

/**
 * Converts user input to a subject, the 32-byte value by which the `Files` contract identifies a file, a parcel or a
 * creation. Returns undefined if the input is not valid.
 * @param text A CID, an item's decimal ID, or the subject itself in hex.
 */
export function parseSubject(text: string): string | undefined {
  if (CID.test(text)) return digestOf(text);
  if (/^0x[0-9a-f]{64}$/i.test(text)) return text.toLowerCase();
  // An item ID has its game ID above bit 192, so a short number is a mistake that would waste the complaint fee.
  return /^[1-9]\d{57,77}$/.test(text) && BigInt(text) <= MaxUint256 ? toBeHex(text, 32) : undefined;
}
