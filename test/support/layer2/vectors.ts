import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import type { TransactionKind } from "../../../protocol/layer2/transactions/transactions";

/** `test/vectors/ledger`, written by tools/snapshots/ledgerVectors.ts: bytes as 0x hex, large numbers as decimal strings. */
type Fields = Readonly<Record<string, string | number>>;

export interface TransactionVector {
  readonly transaction: Fields & { readonly kind: string };
  /** Context of its leaves, if it is signed. */
  readonly leafContext?: Fields;
  readonly signerAccount?: { readonly holder: number; readonly owner: string; readonly nonce: string };
  readonly bytes: string;
  /** Digest to sign, if it is signed. */
  readonly digest?: string;
}

export interface LeafVector {
  readonly leaf: {
    readonly kind: string;
    readonly keys?: readonly Fields[];
    readonly offer?: Fields;
    readonly seats?: readonly Fields[];
    readonly state?: string;
  };
  readonly bytes: string;
  readonly hash: string;
}

export interface TreeVector {
  readonly leaves: readonly { readonly index: number; readonly hash: string }[];
  readonly root: string;
  readonly proofs: readonly { readonly indices: number[]; readonly leaves: string[]; readonly siblings: string[] }[];
}

export interface EntryVector {
  readonly bytes: string;
  readonly entry:
    | { readonly kind: Exclude<L1QueueEntry["kind"], "Forced">; readonly queuedAt: string }
    | {
        readonly kind: "Forced";
        readonly queuedAt: string;
        readonly sender: string;
        readonly transaction?: { readonly kind: TransactionKind };
        readonly lastNonce?: string;
      };
  readonly entryHash: string;
}

interface StateVector {
  readonly root: string;
  readonly nextLeaf: number;
  readonly queue: string;
  readonly work: string;
}

export interface SegmentVector {
  /** What the segment shows, if it was written by hand. */
  readonly name?: string;
  readonly before: StateVector;
  readonly context: {
    readonly time: string;
    readonly queueTime: string;
    readonly queueTo: string;
    readonly movesHalt: { readonly from: string; readonly to: string; readonly before: string };
  };
  readonly body: string;
  readonly witness: {
    readonly indices: number[];
    readonly leaves: string[];
    readonly siblings: string[];
    readonly entries: string[];
  };
  /** Answers of the rules, in order: a state, an outcome, or nothing. */
  readonly answers: readonly ({
    readonly state?: string;
    readonly over?: boolean;
    readonly shareBps?: string[];
  } | null)[];
  readonly results: readonly number[];
  readonly after: StateVector & { readonly hash: string };
}

/** The folders of vectors, relative to `test`. No command rewrites the released ones. */
export const VECTOR_FOLDERS = { current: "vectors/ledger", released: "released/3.0.0/ledger" } as const;

function read<Content>(name: string, folder: string = VECTOR_FOLDERS.current): Content {
  return JSON.parse(readFileSync(resolve(__dirname, "../..", folder, `${name}.json`), "utf8")) as Content;
}

export function transactionVectors(folder?: string) {
  return read<{
    readonly domain: { name: string; version: string; chainId: string; verifyingContract: string };
    readonly transactions: readonly TransactionVector[];
  }>("transactions", folder);
}

export function leafVectors(folder?: string) {
  return read<readonly LeafVector[]>("leaves", folder);
}

export function treeVectors(folder?: string) {
  return read<readonly TreeVector[]>("trees", folder);
}

export function entryVectors(folder?: string) {
  return read<readonly EntryVector[]>("entries", folder);
}

export function segmentVectors(folder?: string) {
  return read<{
    readonly rules: { readonly address: string; readonly code: string };
    readonly segments: readonly SegmentVector[];
  }>("segments", folder);
}

/** Segments of one ledger that show the work counter, gas limits and the forbidden bit. The rules are those above. */
export function workVectors(folder?: string) {
  return read<readonly SegmentVector[]>("work", folder);
}
