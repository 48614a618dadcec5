const HEADINGS = '"HolderAddress","Balance","PendingBalanceUpdate"';
const HOLDER = /^"0x[\da-f]{40}","[^"]*","[^"]*"$/i;

/** The heading of the export's column of `Yes` and `No`, which only sounds like one of amounts. */
export const PENDING_HEADING = "PendingBalanceUpdate";

/**
 * Returns true for a token's holders exactly as BscScan and Etherscan export them, with a point as the decimal mark. A
 * spreadsheet that saves the file again may change the mark, but it also drops the quotes around the numbers.
 */
export function isHolderExport(lines: readonly string[]): boolean {
  const filled = lines.map((line) => line.trim()).filter(Boolean);
  const start = filled.indexOf(HEADINGS);
  return start >= 0 && filled.slice(start + 1).every((line) => HOLDER.test(line));
}
