import { distance } from "fastest-levenshtein";

/** Letter case and separators do not count as differences. */
const letters = (word: string): string => word.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");

/** Returns the known word of which `word` is most likely a misspelling, or undefined if none is similar. */
export function nearest(word: string, known: Iterable<string>): string | undefined {
  const typed = letters(word);
  const candidates = Array.from(known, (name) => ({ name, edits: distance(typed, letters(name)) }));
  const isSimilar = ({ name, edits }: (typeof candidates)[number]): boolean =>
    edits <= Math.max(2, typed.length / 3) || (typed.length >= 4 && letters(name).startsWith(typed));
  return candidates
    .filter((candidate) => candidate.edits < Math.max(typed.length, candidate.name.length) && isSimilar(candidate))
    .sort((one, other) => one.edits - other.edits)[0]?.name;
}
