import { MAX_TITLES } from "./savedLines";

const HEADINGS = '"HolderAddress","Balance","PendingBalanceUpdate"';
const HOLDER = /^"0x[\da-f]{40}","[^"]*","[^"]*"$/i;

/** The heading of the export's column of `Yes` and `No`, which only sounds like one of amounts. */
export const PENDING_HEADING = "PendingBalanceUpdate";

/**
 * Returns true for a token's holders exactly as BscScan and Etherscan export them, with a point as the decimal mark. A
 * spreadsheet that saves the file again may change the mark, but it also drops the quotes around the numbers.
 */
export function isHolderExport(lines: Iterable<string>): boolean {
  let hasHeadings = false;
  let count = 0;
  for (const line of lines) {
    const text = line.trim();
    if (text === "") continue;
    if (hasHeadings ? !HOLDER.test(text) : ++count > MAX_TITLES) return false;
    hasHeadings ||= text === HEADINGS;
  }
  return hasHeadings;
}
