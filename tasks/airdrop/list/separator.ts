import { MAX_TITLES } from "./savedLines";

/** In the order in which they win a tie. Chinese keyboards type the full-width ones. */
const SEPARATORS = [",", ";", "\t", "|", "，", "；", " "] as const;

const DECLARATION = /^"?sep=(.)/i;
const ADDRESS = /(?:[\w-]{1,16}:)?0x[\da-f]{40}/i;
const PADDING = /[\p{Zs}\p{Cf}"']/gu;
const SAMPLE_LINES = 100;

/** Returns the separator next to a line's first address, or undefined if the line does not show one. */
function separatorIn(line: string): string | undefined {
  const address = ADDRESS.exec(line);
  if (address === null) return undefined;
  const before = line.slice(0, address.index).replace(PADDING, "");
  const after = line.slice(address.index + address[0].length).replace(PADDING, "");
  // The tab may be padding before a comma, or the separator before a decimal comma.
  if (/^\t+[,;]/.test(after)) return undefined;
  const neighbors = [after.trim() === "" ? undefined : after.at(0), before.replace(/(?<=[,;])\t+$/, "").at(-1)];
  const separator = neighbors.find((neighbor) => SEPARATORS.some((each) => each === neighbor));
  if (separator !== undefined) return separator;
  return before === "" && after.trim() === "" ? undefined : " ";
}

/**
 * Returns the one separator of a list. It is taken from beside the addresses, because titles, notes and amounts may
 * contain any of the others.
 */
export function separatorOf(all: Iterable<string>): string {
  const lines = Iterator.from(all)
    .filter((line, at) => at === 0 || line !== "")
    .take(MAX_TITLES + SAMPLE_LINES)
    .toArray();
  const declared = DECLARATION.exec(lines[0] ?? "")?.[1];
  if (declared !== undefined) return declared;
  const seen = lines
    .values()
    .map(separatorIn)
    .filter((each) => each !== undefined)
    .take(SAMPLE_LINES)
    .toArray();
  if (seen.length === 0) return /[,;\t|]/.exec(lines.join("\n"))?.[0] ?? ",";
  const countOf = (separator: string): number => seen.filter((each) => each === separator).length;
  return SEPARATORS.reduce((best, each) => (countOf(each) > countOf(best) ? each : best));
}
