export interface Caller {
  readonly caller: string;
  readonly effect: string;
}

/** Callers by contract and function, from the tables in `docs/THREAT_MODEL.md`. */
export type Callers = ReadonlyMap<string, ReadonlyMap<string, Caller>>;

/** Splits a table row into cells; escaped bars are content. */
function cellsOf(row: string): readonly string[] {
  return row
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim());
}

/** Adapts the document's links to a folder below it. */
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
