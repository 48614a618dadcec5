/** The version of a stored format that does not state one. Its next format must state a higher one. */
export const FIRST_VERSION = 1;

/**
 * Returns the format version of a stored document, which is the number in its top-level `version`. Readers check it
 * before they validate anything else and before they write, so that newer data is never reported as corrupt, repaired
 * or replaced.
 */
export function versionOf(document: unknown): number {
  const version = (document as { readonly version?: unknown } | null | undefined)?.version;
  return typeof version === "number" ? version : FIRST_VERSION;
}

/** Like {@link versionOf} for a document's JSON text. Text that is not JSON states no version. */
export function versionOfJson(text: string): number {
  try {
    return versionOf(JSON.parse(text));
  } catch {
    return FIRST_VERSION;
  }
}
