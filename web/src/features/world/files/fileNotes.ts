import { signal } from "@preact/signals";
import { t } from "../../../ui/language";

/** What this browser has learned about one of an account's files. The chain stores only its digest and size. */
export interface FileNote {
  readonly name?: string;
  readonly isPrivate?: boolean;
}

/** The number of characters at the end of a CID that tell unnamed files apart. */
const ID_LENGTH = 6;

/** The notes written since the page loaded. They redraw the page, and work even if the browser's storage is full. */
const written = signal<ReadonlyMap<string, FileNote>>(new Map());

const keyOf = (account: string, cid: string): string => `file ${account.toLowerCase()} ${cid}`;

export function noteOf(account: string, cid: string): FileNote {
  const key = keyOf(account, cid);
  try {
    return written.value.get(key) ?? { ...JSON.parse(localStorage.getItem(key) ?? "{}") };
  } catch {
    return {};
  }
}

/** Adds to a file's note. A private file's name is not stored, because the browser's next user could read it. */
export function noteFile(account: string, cid: string, learned: FileNote): void {
  const key = keyOf(account, cid);
  const note = { ...noteOf(account, cid), ...learned };
  written.value = new Map(written.value).set(key, note);
  try {
    localStorage.setItem(key, JSON.stringify(note.isPrivate ? { isPrivate: true } : note));
  } catch {
    // A full storage must not stop an upload.
  }
}

export const forgetFile = (account: string, cid: string): void => localStorage.removeItem(keyOf(account, cid));

/** Returns the name that lists and reviews show. */
export const shownName = (cid: string, { name }: FileNote): string =>
  name || t("Unnamed file {id}", { id: cid.slice(-ID_LENGTH) });

/** Returns the name under which the stored bytes are saved. Those of a private file are encrypted. */
export function downloadName(cid: string, { name, isPrivate }: FileNote): string {
  const base = name || `file-${cid.slice(-ID_LENGTH)}`;
  return isPrivate ? `${base}.encrypted` : base;
}
