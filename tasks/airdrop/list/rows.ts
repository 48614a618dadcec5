import { CsvError, parse } from "csv-parse/sync";
import { cleanText } from "../../../protocol/input/text";
import { listError } from "./listError";
import { MAX_ROW_CHARACTERS, rowTooLong } from "./savedLines";

export interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

/** The number of lines that are parsed together. */
const BATCH_LINES = 1_000;
const MAX_COLUMNS = 256;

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

/** Rows with all their cells in one text. As objects, they would take four times the memory. */
interface PackedRows {
  readonly text: string;
  /** For each row, its line, its number of cells, and the length of each cell. */
  readonly numbers: Uint32Array;
}

function pack(rows: readonly Row[]): PackedRows {
  const texts: string[] = [];
  const numbers: number[] = [];
  for (const { line, cells } of rows) {
    numbers.push(line, cells.length);
    for (const cell of cells) {
      texts.push(cell);
      numbers.push(cell.length);
    }
  }
  return { text: texts.join(""), numbers: Uint32Array.from(numbers) };
}

function* unpack(batches: readonly PackedRows[]): Generator<Row> {
  for (const { text, numbers } of batches) {
    for (let at = 0, start = 0; at < numbers.length;) {
      const line = numbers[at++] as number;
      const cells: string[] = [];
      for (let left = numbers[at++] as number; left > 0; left--) {
        const end = start + (numbers[at++] as number);
        cells.push(text.slice(start, end));
        start = end;
      }
      yield { line, cells };
    }
  }
}

/** Splits the lines of a CSV file into rows of clean cells, and leaves out the empty rows. */
export function rowsOf(lines: Iterable<string>, separator: string): Iterable<Row> {
  const batches = Array.from(batchesOf(lines, separator), pack);
  return { [Symbol.iterator]: () => unpack(batches) };
}

function* batchesOf(lines: Iterable<string>, separator: string): Generator<readonly Row[]> {
  let first = 1;
  let batch: string[] = [];
  let count = 0;
  for (const line of lines) {
    batch.push(separator === " " ? line.trim().replace(/\s+/g, " ") : line);
    const records = ++count % BATCH_LINES === 0 ? recordsOf(batch, first, separator) : undefined;
    if (records === undefined) continue;
    // A quoted cell may go on in the next lines.
    const { rows, next } = cleaned(records, first);
    yield rows;
    batch = batch.slice(next - first);
    first = next;
  }
  const { rows, next } = cleaned(recordsOf(batch, first, separator), first);
  if (next - first < batch.length) {
    throw listError(next, "the file is not valid CSV, because a quote is not closed. Close or remove it.");
  }
  yield rows;
}

/** Returns the records of some lines, up to one whose quote is not closed. An empty line is a record too. */
function recordsOf(lines: readonly string[], first: number, separator: string): readonly (readonly string[])[] {
  const options = { delimiter: separator, record_delimiter: "\n", ltrim: true, relax_quotes: true };
  const text = lines.length === 0 ? "" : `${lines.join("\n")}\n`;
  const parseUpTo = (to: number): string[][] =>
    to === 0 ? [] : parse(text, { ...options, relax_column_count: true, max_record_size: MAX_ROW_CHARACTERS * 4, to });
  try {
    return parseUpTo(-1);
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const records = parseUpTo(Number(error.records));
    if (error.code === "CSV_MAX_RECORD_SIZE") throw rowTooLong(cleaned(records, first).next);
    return records;
  }
}

/** Returns the rows of the records that start on line `first`, and the number of the line after them. */
function cleaned(records: readonly (readonly string[])[], first: number): { rows: readonly Row[]; next: number } {
  const rows: Row[] = [];
  let line = first;
  for (const cells of records) {
    if (cells.length > MAX_COLUMNS) throw listError(line, `the row exceeds the limit of ${MAX_COLUMNS} columns.`);
    const row = { line, cells: cells.map(cleanCell) };
    if (!row.cells.every((cell) => BLANK.test(cell))) rows.push(row);
    const hasBreak = cells.some((cell) => cell.includes("\n"));
    if (hasBreak) requireOwnLines({ line, cells });
    line += hasBreak ? cells.join("").split("\n").length : 1;
  }
  return { rows, next: line };
}
