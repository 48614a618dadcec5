import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";

/**
 * Decodes a file that a person saved, as UTF-8 or as the encoding of its byte order mark. Other bytes become U+FFFD, so
 * pass each value that is used to a parser or to `requireDecoded`.
 */
export const decodeText = (bytes: Uint8Array | ArrayBuffer): string => legacyHookDecode(bytes);
