/**
 * Formats rows as CSV (RFC 4180). Nested objects are flattened into columns such as `sent.time`, except for an event's
 * `args`, which stay JSON.
 */
export function csvOf(rows: readonly object[]): string {
  const flat = rows.map((row) => new Map(Object.entries(row).flatMap(([name, value]) => cellsOf(name, value))));
  const columns = [...new Set(flat.flatMap((row) => [...row.keys()]))];
  const lines = [columns, ...flat.map((row) => columns.map((column) => row.get(column) ?? ""))];
  return lines.map((cells) => `${cells.map(quoted).join()}\r\n`).join("");
}

function cellsOf(name: string, value: unknown): [string, string][] {
  if (value === undefined || value === null) return [];
  if (typeof value !== "object") return [[name, String(value)]];
  // Some spreadsheets split at semicolons, even between quotes.
  if (name === "args" || Array.isArray(value)) return [[name, JSON.stringify(value).replaceAll(";", "\\u003b")]];
  return Object.entries(value).flatMap(([part, each]) => cellsOf(`${name}.${part}`, each));
}

/**
 * Matches each place where a spreadsheet can start a formula. Depending on its locale, it also starts a new cell at a
 * semicolon, a tab or a line break between quotes, and takes the full-width signs for the usual ones.
 */
const FORMULA_START = /(?<=^|[;\t\r\n])(?=[ "\u3000]*[=+\-@＝＋－＠])|^(?=[\t\r\n])/g;

function quoted(cell: string): string {
  const text = cell.replace(FORMULA_START, "'");
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
