import { parseAddress } from "../../../protocol/input/address";
import { InputError, tryParse } from "../../../protocol/input/inputError";
import { quoted } from "./cells";
import { headingKey } from "./headings";
import { Problems, type BadLine } from "./listError";
import type { Row } from "./rows";
import type { Table } from "./table";

/** What a list for Safe's CSV Airdrop app says besides its recipients and amounts. */
export interface SafeList {
  /** The one token that all its rows name. */
  readonly token: string | undefined;
  /** The columns that describe the token. */
  readonly tokenColumns: readonly number[];
}

const TOKEN_HEADINGS = ["token_type", "token_address", "id", "decimals"].map(headingKey);

/** Removes the short name of BSC or its testnet (EIP-3770), which Safe puts before an address. */
export const withoutChainName = (cell: string): string => cell.replace(/^bnbt?:/i, "");

/** Returns the address of the ERC-20 token that a row sends, or why it sends none. */
function tokenOf({ line, cells }: Row, keys: readonly string[]): string | BadLine {
  const cellOf = (heading: string): string => cells[keys.indexOf(headingKey(heading))] ?? "";
  const refuse = (cause: string): BadLine => ({
    line,
    reason: `this row ${cause}, but an airdrop pays only COS. Correct or remove the row.`,
  });
  const type = cellOf("token_type").toLowerCase();
  const address = cellOf("token_address");
  if (["nft", "erc721", "erc1155"].includes(type)) return refuse("sends an NFT");
  if (!["", "erc20", "native"].includes(type)) return refuse(`has the token type ${quoted(type)}`);
  if (type === "native" || address === "") return refuse("names no token or sends the native one");
  if (cellOf("id") !== "") return refuse("has the ID of an NFT, or an amount that a comma has split");
  if (!["", "18"].includes(cellOf("decimals"))) return refuse("has other decimals than 18, or a split amount");
  const token = tryParse(() => parseAddress(withoutChainName(address)));
  return token instanceof InputError ? { line, reason: `the token ${quoted(address)}: ${token.message}` } : token;
}

/**
 * Recognizes a list for Safe's CSV Airdrop app by its headings, and returns undefined for any other list.
 * @throws ListError unless all rows send the same ERC-20 token.
 */
export function safeListOf({ headings, rows }: Table): SafeList | undefined {
  const keys = headings?.cells.map(headingKey) ?? [];
  if (!keys.includes("receiver") || !keys.includes(headingKey("token_address"))) return undefined;
  const problems = new Problems();
  let first: { readonly token: string; readonly line: number } | undefined;
  // A row without a receiver, such as a total, is reported when the entries are read.
  for (const row of Iterator.from(rows).filter(({ cells }) => cells[keys.indexOf("receiver")])) {
    const token = tokenOf(row, keys);
    if (typeof token !== "string") {
      problems.add(token);
      continue;
    }
    first ??= { token, line: row.line };
    if (token === first.token) continue;
    const reason =
      `the list mixes tokens: this row sends ${token}, and line ${first.line} sends ${first.token}. An airdrop pays ` +
      "only COS, so remove the other rows.";
    problems.add({ line: row.line, reason });
  }
  problems.throwIfAny();
  return { token: first?.token, tokenColumns: keys.flatMap((key, at) => (TOKEN_HEADINGS.includes(key) ? [at] : [])) };
}
