import { signal, useSignal, type Signal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { NamedFile } from "../../../sdk/files/privateFile";
import { HolderError } from "../chain/holderError";
import { t } from "../ui/language";
import { Failure } from "../ui/useAction";
import { hashOf } from "./records";

/** Browsers hash a file only as a whole, in memory. */
const MOST_BYTES = 256 * 2 ** 20;

export interface HashedFile extends NamedFile {
  readonly hash: string;
}

/** The file that is being checked. It stays on the way from a search to a record. */
export const dropped = signal<HashedFile | undefined>(undefined);

/** Throws HolderError. */
export async function hashFile(file: File): Promise<HashedFile> {
  const bytes = file.size > MOST_BYTES ? undefined : await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined)
    throw new HolderError("BAD_FILE", t("This cannot be read. Choose one file of at most 256 MB."));
  const content = new Uint8Array(bytes);
  return { name: file.name, content, hash: await hashOf(content) };
}

export const FileField = ({ label, value }: { readonly label: string; readonly value: Signal<File | undefined> }) => (
  <label>
    {label}
    <input type="file" onChange={({ currentTarget }) => (value.value = currentTarget.files?.[0])} />
  </label>
);

/** Takes a file that is chosen, or dropped anywhere on the page but on a form's field. */
export function FileDrop() {
  const [problem, latest] = [useSignal<string | undefined>(undefined), useRef<File | undefined>(undefined)];
  const field = useRef<HTMLLabelElement>(null);
  const take = (file: File | undefined): void => {
    if (file === undefined) return;
    [latest.current, dropped.value, problem.value] = [file, undefined, undefined];
    // The verdict appears below the field, which may be far from the drop.
    field.current?.scrollIntoView({ block: "center" });
    hashFile(file).then(
      (hashed) => latest.current === file && (dropped.value = hashed),
      (error: Error) => (problem.value = error.message),
    );
  };
  useLayoutEffect(() => {
    const ending = new AbortController();
    const accept = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes("Files") || (event.target as Element).matches("form [type=file]")) return;
      event.preventDefault();
      if (event.type === "drop") take(event.dataTransfer.files[0]);
    };
    for (const type of ["dragover", "drop"] as const) addEventListener(type, accept, { signal: ending.signal });
    return () => ending.abort();
  }, []);
  return (
    <>
      <label ref={field} class="drop">
        <strong>{t("Check a file")}</strong>
        {t("Drop it on this page, or choose it here. It stays on your device.")}
        <input
          type="file"
          onChange={({ currentTarget }) => {
            take(currentTarget.files?.[0]);
            // The same file may be chosen again after a change.
            currentTarget.value = "";
          }}
        />
      </label>
      <Failure problem={problem.value} />
    </>
  );
}
