export interface Caller {
  readonly caller: string;
  readonly effect: string;
}

/**
 * Who may call each function, keyed by contract name and then by function. Parsed from the tables in
 * `docs/THREAT_MODEL.md`.
 */
export type Callers = ReadonlyMap<string, ReadonlyMap<string, Caller>>;

/** Splits a Markdown table row into cells. Escaped pipe characters stay part of a cell. */
function cellsOf(row: string): readonly string[] {
  return row
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim());
}

/** Rewrites the links in text from the threat model so that they work from a subfolder of `docs`. */
const fromBelow = (text: string): string =>
  text.replace(/\]\(#/g, "](THREAT_MODEL.md#").replace(/\]\((?!https?:|#|\/)/g, "](../");

export function callersOf(threatModel: string): Callers {
  const contracts = new Map<string, ReadonlyMap<string, Caller>>();
  for (const section of threatModel.split(/^### /m).slice(1)) {
    const [heading = "", ...lines] = (section.split(/^## /m)[0] ?? "").split("\n");
    const functions = new Map<string, Caller>();
    for (const line of lines.filter((text) => text.startsWith("|"))) {
      const [names = "", caller = "", effect = ""] = cellsOf(line);
      for (const [, name = ""] of names.matchAll(/`([^`]+)`/g)) {
        functions.set(name, { caller: fromBelow(caller), effect: fromBelow(effect) });
      }
    }
    contracts.set(heading.trim(), functions);
  }
  return contracts;
}
