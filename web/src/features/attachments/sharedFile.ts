import type { FileId } from "../../../../protocol/files/cid";

/** An encrypted file, together with its decryption key. */
export interface SharedFile extends FileId {
  readonly key: string;
}

/**
 * Returns the text of a chat message that shares a file. The text is deliberately not a link, so that the key never
 * ends up in a browser's history.
 */
export const sharingText = ({ cid, size, key }: SharedFile): string => `cos-file:${cid}:${size}:${key}`;

/** Parses the file that a chat message shares. Returns undefined if the message does not share a file. */
export function sharedIn(text: string): SharedFile | undefined {
  const [, cid, size, key] = /^cos-file:(baf[a-z2-7]{56}):(\d{1,8}):(0x[0-9a-f]{64})$/.exec(text) ?? [];
  return cid && key ? { cid, size: Number(size), key } : undefined;
}
