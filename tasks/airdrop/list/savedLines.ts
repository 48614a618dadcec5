import { decodeChunks } from "../../../protocol/input/decodeText";
import { formatLimit } from "../../../protocol/input/limits";
import { linesOf } from "../../../protocol/input/lines";
import { MAX_RECIPIENTS } from "../../../runtime/airdrop/airdropEntries";
import { listError } from "./listError";

/** The length of a row, which may have several lines. */
export const MAX_ROW_CHARACTERS = 65_536;
/** The number of rows in which the first recipient must be. */
export const MAX_TITLES = 1_000;

export const rowTooLong = (line: number): Error =>
  listError(line, `the row exceeds the limit of ${formatLimit(MAX_ROW_CHARACTERS)} characters, or has an open quote.`);

/**
 * Returns the lines of a saved list. They are decoded again for each iteration, so that only the bytes stay in memory.
 * @throws ListError if there are too many lines, or one is too long. The file is then read no further.
 */
export function savedLines(file: Iterable<Uint8Array>): Iterable<string> {
  const chunks: Uint8Array[] = [];
  const kept = Iterator.from(file).map((chunk) => {
    chunks.push(chunk);
    return chunk;
  });
  let filled = 0;
  for (const line of linesIn(kept)) {
    if (line !== "" && ++filled > MAX_RECIPIENTS + MAX_TITLES) throw tooManyRecipients(filled);
  }
  return { [Symbol.iterator]: () => linesIn(chunks) };
}

export const tooManyRecipients = (line: number): Error =>
  listError(line, `the list exceeds the limit of ${formatLimit(MAX_RECIPIENTS)} recipients. Split it into rounds.`);

/** Blank lines may be between the rows. */
const MAX_LINES = 5 * MAX_RECIPIENTS;

function* linesIn(chunks: Iterable<Uint8Array>): Generator<string> {
  let count = 0;
  let rest = "";
  for (const text of decodeChunks(chunks)) {
    // The next chunk may start with the line feed that belongs to these carriage returns.
    const returns = text.endsWith("\r\r") ? 2 : Number(text.endsWith("\r"));
    const lines = [...linesOf(rest + text.slice(0, text.length - returns))];
    const long = lines.findIndex(({ length }) => length > MAX_ROW_CHARACTERS);
    if (long >= 0) throw rowTooLong(count + long + 1);
    rest = `${lines.pop()}${"\r".repeat(returns)}`;
    count += lines.length;
    if (count > MAX_LINES) throw listError(count, `the list exceeds the limit of ${formatLimit(MAX_LINES)} lines.`);
    yield* lines;
  }
  yield* linesOf(rest);
}
