import { ZeroAddress, formatUnits, getAddress, parseUnits } from "ethers";
import { airdropTree, type AirdropEntry } from "./airdrop";

/** COS has 18 decimals. */
const DECIMALS = 18;
/** The maximum total amount of an airdrop round, in wei. */
const MAX_TOTAL = 2n ** 128n - 1n;
const FORMAT = "cos-airdrop-1";

/** An invalid line in an airdrop recipient list. Line numbers start at 1. */
export interface BadLine {
  readonly line: number;
  readonly reason: string;
}

export type ParsedList = { readonly entries: readonly AirdropEntry[] } | { readonly bad: readonly BadLine[] };

/**
 * Parses an airdrop recipient list that consists of `account,amount` lines, with amounts in COS. If the first line is
 * literally `account,amount`, it is skipped as a header. Entries are indexed in the order in which they appear. If any
 * lines are invalid, all of them are reported.
 */
export function parseAirdropList(text: string): ParsedList {
  const lines = text.replace(/^\uFEFF/, "").split(/\r?\n/);
  if (lines[lines.length - 1] === "") lines.pop();
  const entries: AirdropEntry[] = [];
  const bad: BadLine[] = [];
  const lineOf = new Map<string, number>();
  let total = 0n;
  for (const [index, text] of lines.entries()) {
    const line = index + 1;
    if (line === 1 && /^account,amount$/i.test(text.replace(/\s/g, ""))) continue;
    const read = parseLine(text);
    if ("reason" in read) {
      bad.push({ line, ...read });
      continue;
    }
    const first = lineOf.get(read.account);
    if (first !== undefined) bad.push({ line, reason: `${read.account} is already listed on line ${first}` });
    else lineOf.set(read.account, line);
    total += read.amount;
    entries.push(read);
  }
  if (bad.length > 0) return { bad };
  if (entries.length === 0) return { bad: [{ line: 1, reason: "the list has no entries" }] };
  if (total > MAX_TOTAL)
    return {
      bad: [
        { line: lines.length, reason: `the amounts sum to ${formatUnits(total)}, which exceeds the maximum total` },
      ],
    };
  return { entries };
}

function parseLine(text: string): AirdropEntry | { readonly reason: string } {
  const fields = text.split(",").map((field) => field.trim());
  const [address, amount] = fields;
  if (address === undefined || amount === undefined || fields.length !== 2) {
    return { reason: `"${text}" is not of the form account,amount` };
  }
  if (!/^0x[0-9a-fA-F]{40}$/.test(address)) return { reason: `"${address}" is not an address (0x and 40 hex digits)` };
  let account: string;
  try {
    account = getAddress(address);
  } catch {
    return { reason: `"${address}" does not match its checksum: check its digits and their case` };
  }
  if (account === ZeroAddress) return { reason: "the zero address cannot be a recipient" };
  if (!/^\d+(\.\d{1,18})?$/.test(amount)) {
    return { reason: `"${amount}" is not a valid amount: use a number such as 12.5, with at most 18 decimals` };
  }
  const wei = parseUnits(amount, DECIMALS);
  return wei === 0n ? { reason: "the amount must be greater than 0" } : { account, amount: wei };
}

/** One recipient's entry in an `AirdropFile`. */
export interface AirdropFileEntry {
  readonly index: number;
  readonly account: string;
  /** The amount in wei, as a decimal string. */
  readonly amount: string;
  readonly proof: readonly string[];
}

/**
 * The published file of an airdrop round. It contains everything that recipients need to claim, including their Merkle
 * proofs.
 */
export interface AirdropFile {
  readonly format: typeof FORMAT;
  readonly root: string;
  /** The sum of all amounts in wei, as a decimal string. */
  readonly total: string;
  readonly entries: readonly AirdropFileEntry[];
}

/** Builds the published airdrop file for a recipient list. The same list always produces the same bytes. */
export function airdropFile(entries: readonly AirdropEntry[]): AirdropFile {
  const { root, total, proofs } = airdropTree(entries);
  return {
    format: FORMAT,
    root,
    total: total.toString(),
    entries: entries.map(({ account, amount }, index) => ({
      index,
      account,
      amount: amount.toString(),
      proof: proofs[index] ?? [],
    })),
  };
}

export function writeAirdropFile(file: AirdropFile): string {
  return `${JSON.stringify(file, undefined, 2)}\n`;
}

/**
 * Parses a published airdrop file and verifies it by rebuilding its Merkle tree. Returns undefined if the text is not
 * an airdrop file or does not match the rebuilt tree.
 */
export function readAirdropFile(text: string): AirdropFile | undefined {
  try {
    const file = JSON.parse(text) as AirdropFile;
    const entries = file.entries.map(({ account, amount }) => ({ account, amount: BigInt(amount) }));
    const rebuilt = airdropFile(entries);
    return writeAirdropFile(rebuilt) === writeAirdropFile(file) ? rebuilt : undefined;
  } catch {
    return undefined;
  }
}
