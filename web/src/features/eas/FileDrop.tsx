import { signal, useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { hashFile, type HashedFile } from "../attachments/hashFile";
import { t } from "../../ui/language";
import { Failure } from "../../chain/useAction";

/** The file being checked. It is kept when the user navigates from the search results to an attestation. */
export const dropped = signal<HashedFile | undefined>(undefined);

/** Lets the user choose a file to check, or drop one anywhere on the page except on a form's file input. */
export function FileDrop() {
  const problem = useSignal<string | undefined>(undefined);
  const latest = useRef<File | undefined>(undefined);
  const field = useRef<HTMLLabelElement>(null);
  const take = (file: File | undefined): void => {
    if (file === undefined) return;
    latest.current = file;
    dropped.value = undefined;
    problem.value = undefined;
    // The result appears below the field, which may be far from where the file was dropped.
    field.current?.scrollIntoView({ block: "center" });
    hashFile(file).then(
      (hashed) => {
        if (latest.current === file) dropped.value = hashed;
      },
      (error: Error) => {
        problem.value = error.message;
      },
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
        {t("Drop a file on this page, or choose one here. It stays on your device.")}
        <input
          type="file"
          onChange={({ currentTarget }) => {
            take(currentTarget.files?.[0]);
            // Reset the input so that the same file can be chosen again after it has been modified.
            currentTarget.value = "";
          }}
        />
      </label>
      <Failure problem={problem.value} />
    </>
  );
}
