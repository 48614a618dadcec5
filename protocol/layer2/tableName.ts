/** Name of a table in links: its leaf, which later tables reuse, and the end of its opening. */
export const tableName = ({ index, opening }: { readonly index: number; readonly opening: bigint }): string =>
  `${index}-${BigInt.asUintN(64, opening).toString(36)}`;
