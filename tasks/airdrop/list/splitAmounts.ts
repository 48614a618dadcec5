import { looksLikeAddress, looksLikeNumber, quoted } from "./cells";
import type { Row } from "./rows";
import type { Table } from "./table";

const DIGITS_BEFORE = /^\d[\d.' ]*$/;

/** Finds amounts that the separator may have cut in two, as a comma does with an unquoted `1,000` or `3,25`. */
export class SplitAmounts {
  /** True if amounts can contain the separator. */
  readonly arePossible: boolean;
  /** True if the headings and all rows have the same number of cells. */
  private readonly isRegular: boolean;
  /** The columns that other rows show not to be columns of numbers. */
  private readonly otherColumns = new Set<number>();

  constructor(
    private readonly table: Table,
    private readonly separator: string,
  ) {
    this.arePossible = /[,， ]/.test(separator);
    const widths = new Set(table.headings === undefined ? [] : [table.headings.cells.length]);
    for (const { cells } of this.arePossible ? table.rows : []) {
      if (!cells.some(looksLikeAddress)) continue;
      widths.add(cells.length);
      cells.forEach((cell, at) => {
        if (this.otherColumns.has(at)) return;
        if (cell === "" ? !this.hasHeading(at) : !looksLikeNumber(cell)) this.otherColumns.add(at);
      });
    }
    this.isRegular = widths.size <= 1;
  }

  /** Returns why a row cannot be read, whichever column has the amounts. */
  inRow(row: Row): string | undefined {
    const at = row.cells.findIndex((_, each) => (!this.isRegular || this.isStray(each + 1)) && this.canJoin(row, each));
    return at < 0 ? undefined : this.describe(row, at);
  }

  /** Returns why the amount in the column `at` may go on in the next cell. */
  after(row: Row, at: number): string | undefined {
    const next = row.cells[at + 1] ?? "";
    const isTail = this.canJoin(row, at) && (this.otherColumns.has(at + 1) || /^000(?!\d)/.test(next));
    // The next word may be a unit, as in `5 million`.
    const isUnit = this.separator === " " && !this.hasHeading(at + 1) && /^(?!cos$)\D/i.test(next);
    return isTail || isUnit ? this.describe(row, at) : undefined;
  }

  private isStray(at: number): boolean {
    return this.table.headings !== undefined && !this.hasHeading(at);
  }

  private hasHeading(at: number): boolean {
    return Boolean(this.table.headings?.cells[at]);
  }

  private canJoin({ cells }: Row, at: number): boolean {
    const next = cells[at + 1] ?? "";
    return this.arePossible && DIGITS_BEFORE.test(cells[at] ?? "") && /^\d/.test(next) && looksLikeNumber(next);
  }

  private describe({ cells }: Row, at: number): string {
    return (
      `${quoted(cells.slice(at, at + 2).join(this.separator))} may be one amount or two cells. Write an amount in ` +
      "a form such as 1000 or 3.25. If these are two cells, give every column a heading, and every line all its cells."
    );
  }
}
