import { airdropTree, type AirdropEntry } from "./airdrop";

const FORMAT = "cos-airdrop-1";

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

/** A replacer for `JSON.stringify`, with which a file still matches after a tool has reordered its keys. */
function withSortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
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
    return JSON.stringify(rebuilt, withSortedKeys) === JSON.stringify(file, withSortedKeys) ? rebuilt : undefined;
  } catch {
    return undefined;
  }
}
