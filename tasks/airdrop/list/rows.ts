import { CsvError, parse } from "csv-parse/sync";
import { cleanText } from "../../../protocol/input/text";
import { listError } from "./listError";

export interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

/** Matches the cells of an empty row, and of a rule such as the one below the headings of a Markdown table. */
const BLANK = /^[-:=]*$/;

/** Also removes the marks that keep a spreadsheet from converting a value, as in `="0x…"` and `'0x…`. */
const cleanCell = (cell: string): string => cleanText(cell).replace(/^=?"(.*)"$|^'(.*?)'?$/, "$1$2");

/** Throws if a stray quote has joined lines of recipients into one cell, where they would go unpaid. */
function requireOwnLines({ line, cells }: Row): void {
  if (cells.some((cell) => /\n.*0x[\da-f]{40}/i.test(cell))) {
    throw listError(line, "a quoted cell runs over several lines with addresses. Close or remove its quote.");
  }
}

/** Splits the lines of a CSV file into rows of clean cells, and leaves out the empty rows. */
export function rowsOf(lines: readonly string[], separator: string): readonly Row[] {
  const aligned = separator === " " ? lines.map((line) => line.trim().replace(/\s+/g, " ")) : lines;
  const rows: Row[] = [];
  let line = 1;
  try {
    parse(aligned.join("\n"), {
      delimiter: separator,
      record_delimiter: "\n",
      ltrim: true,
      relax_quotes: true,
      relax_column_count: true,
      on_record: (cells, info) => {
        const row = { line, cells: cells.map(cleanCell) };
        requireOwnLines({ line, cells });
        if (!row.cells.every((cell) => BLANK.test(cell))) rows.push(row);
        line = info.lines + 1;
        return undefined;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw listError(line, "the file is not valid CSV, because a quote is not closed. Close or remove it.");
  }
  return rows;
}
