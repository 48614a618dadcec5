import type { SessionId } from "../../../sdk/layer2/terms";

/** Name of a table in links and in this browser: its leaf, which later tables reuse, and the end of its opening. */
export const tableName = ({ index, opening }: SessionId): string =>
  `${index}-${BigInt.asUintN(64, opening).toString(36)}`;
