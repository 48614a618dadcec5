/**
 * Limits a text that a person will read to `maxLength` UTF-16 code units. A text that is cut ends in `…`, so that the
 * reader can tell that something is missing. A surrogate pair is never split.
 */
export function shorten(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1).replace(/[\ud800-\udbff]$/, "")}…` : text;
}
