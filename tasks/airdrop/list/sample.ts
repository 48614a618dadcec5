import { looksLikeAddress, looksLikeFormula, looksLikeNumber } from "./cells";
import { Problems } from "./listError";
import type { Row } from "./rows";
import type { SplitAmounts } from "./splitAmounts";
import type { Table } from "./table";

/** The number of rows at the start of a list that a sample has in any case. */
export const FIRST_ROWS = 1_000;

/** A table with only the rows that are needed to tell what its columns are. */
export interface Sample extends Table {
  readonly rows: readonly Row[];
}

/** What the choice of columns asks about a column: whether any of its cells is of one of these kinds. */
const KINDS: readonly ((cell: string) => boolean)[] = [
  () => true,
  (cell) => cell !== "",
  looksLikeAddress,
  looksLikeNumber,
  looksLikeFormula,
];

/**
 * Returns the first rows, and each later one that is the first to have some kind of cell in some column. It leaves out
 * the rows that are refused anyway, so that a total or a split amount does not look like another column.
 */
export function sampleOf(table: Table, splits: SplitAmounts): Sample {
  const rows: Row[] = [];
  const refused = new Problems();
  const unseen = new Map<number, typeof KINDS>();
  const showsMore = (cell: string, at: number): boolean => (unseen.get(at) ?? KINDS).some((isOfKind) => isOfKind(cell));
  for (const row of table.rows) {
    const { line, cells } = row;
    if (rows.length >= FIRST_ROWS && !cells.some(showsMore)) continue;
    if (!cells.some(looksLikeAddress)) continue;
    const reason = splits.inRow(row);
    if (reason !== undefined) {
      if (rows.length === 0) refused.add({ line, reason });
      continue;
    }
    rows.push(row);
    for (const [at, cell] of cells.entries()) {
      const kinds = (unseen.get(at) ?? KINDS).filter((isOfKind) => !isOfKind(cell));
      unseen.set(at, kinds);
    }
  }
  if (rows.length === 0) refused.throwIfAny();
  return { ...table, rows };
}
