import { parseAddress } from "../../../protocol/input/address";
import { cleanText } from "../../../protocol/input/text";
import { explainingInput } from "./inputMessages";

/** Reads an address that the user entered, and returns it with its checksum. Throws `NOT_AN_ADDRESS` with the cause. */
export const readAddress = (text: string): string => explainingInput("NOT_AN_ADDRESS", () => parseAddress(text));

/** Returns true if a text is meant as an address and not as a name, even if it is invalid or has a chain's prefix. */
export const looksLikeAddress = (text: string): boolean => /^([\w-]+:)?0x/i.test(cleanText(text));
