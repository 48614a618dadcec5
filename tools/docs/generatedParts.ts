import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";

/** Matches a generated part of a page, and captures its opening comment, its name and its closing comment. */
const GENERATED = /(<!-- generated: ([\w-]+) -->)[^]*?(<!-- end generated -->)/g;

const fileOf = (page: string): string => resolve(__dirname, "../..", page);

/**
 * Returns a committed page with its generated parts replaced.
 * @param page The page's path from the repository's root.
 * @param parts The Markdown of each part, by name.
 */
export function withParts(page: string, parts: Readonly<Record<string, string>>): string {
  return readFileSync(fileOf(page), "utf8").replace(GENERATED, (_, open: string, name: string, close: string) => {
    if (parts[name] === undefined) throw new Error(`${page} has an unknown generated part: ${name}`);
    return [open, parts[name], close].join("\n\n");
  });
}

/** Writes a page, unless `check` is set. Returns true if the page already had this text. */
export function snapshotPage(page: string, text: string, check: boolean): boolean {
  const isCurrent = readFileSync(fileOf(page), "utf8") === text;
  console.log(`${page}: ${isCurrent ? "as before" : "changed"}`);
  if (!check) writeFileSync(fileOf(page), text);
  return isCurrent;
}

/** Formats a Markdown table with padded cells, as the formatter would, so that formatting does not change it. */
export function alignedTable(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = columns.map((_, index) => Math.max(3, ...[columns, ...rows].map((row) => row[index]?.length ?? 0)));
  return [columns, widths.map((width) => "-".repeat(width)), ...rows]
    .map((cells) => `| ${cells.map((text, index) => text.padEnd(widths[index] ?? 0)).join(" | ")} |`)
    .join("\n");
}
