import type { FileId } from "../../../../protocol/files/cid";

/** A private file with the key that opens it. */
export interface SharedFile extends FileId {
  readonly key: string;
}

/** Returns the text of the message that shares a file. It is no link, so no browser keeps the key in its history. */
export const sharingText = ({ cid, size, key }: SharedFile): string => `cos-file:${cid}:${size}:${key}`;

/** Returns the file that a message shares, if it does. */
export function sharedIn(text: string): SharedFile | undefined {
  const [, cid, size, key] = /^cos-file:(baf[a-z2-7]{56}):(\d{1,8}):(0x[0-9a-f]{64})$/.exec(text) ?? [];
  return cid && key ? { cid, size: Number(size), key } : undefined;
}
