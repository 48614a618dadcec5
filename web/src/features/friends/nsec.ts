import { nsecEncode } from "nostr-tools/nip19";
import { hexToBytes } from "../../../../protocol/hex";

/** Encodes a chat key, given as 0x hex, for other Nostr clients (NIP-19). */
export const nsecOf = (secret: string): string => nsecEncode(hexToBytes(secret));
