/**
 * Returns the identifier of a game table for use in URLs. It combines the table's leaf index, which later tables can
 * reuse, with the low 64 bits of its session ID (`opening`).
 */
export const tableName = ({ index, opening }: { readonly index: number; readonly opening: bigint }): string =>
  `${index}-${BigInt.asUintN(64, opening).toString(36)}`;
