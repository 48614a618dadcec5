import { getBOMEncoding, legacyHookDecode } from "@exodus/bytes/encoding-lite.js";

/**
 * Decodes a file that a person saved, as UTF-8 or as the encoding of its byte order mark. Other bytes become U+FFFD, so
 * pass each value that is used to a parser or to `requireDecoded`.
 */
export const decodeText = (bytes: Uint8Array | ArrayBuffer): string => legacyHookDecode(bytes);

/** Like {@link decodeText}, for a file that is read in chunks. The first chunk must have all of a byte order mark. */
export function* decodeChunks(chunks: Iterable<Uint8Array>): Generator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for (const chunk of chunks) {
    decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? "utf-8");
    yield decoder.decode(chunk, { stream: true });
  }
  yield decoder?.decode() ?? "";
}
