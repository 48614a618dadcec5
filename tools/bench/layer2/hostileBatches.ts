import { fail } from "node:assert";
import { getBytes, hexlify } from "ethers";
import { MIN_CALL_GAS } from "../../../protocol/game/gameCall";
import { batchHash, type PostedSegment } from "../../../protocol/layer2/batch";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { encodeLeaf, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import { encodeL1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import {
  encodeSigned,
  type Transaction,
  type TransactionKind,
  type TransactionOf,
} from "../../../protocol/layer2/transactions/transactions";
import { same } from "../../../protocol/layer2/transition/authority";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { firstBatch } from "../../../relayer/layer2/contract/rollupCalls";
import type { KnownBatch } from "../../../relayer/layer2/replica/knownBatch";
import type { PostedBatch } from "../../../relayer/layer2/replica/replica";
import { runSegment } from "../../../relayer/layer2/replica/segmentRun";
import { KnownSigners } from "../../../relayer/layer2/signatures/knownSigners";
import type { RulesExecutor } from "../../../sdk/rules/rulesExecutor";
import {
  BURN,
  HEAVY_RULES,
  Maker,
  PLAIN_ENTRIES,
  SIGNER,
  TRANSACTION_KINDS,
  fill,
} from "../../../test/support/layer2/heaviestSegments";
import { Random } from "../../../test/support/random";
import { contextOf, type makeAccounts } from "./transfers";

const MAX_CODE_BYTES = 24_576;
/** The transaction types that call a game's rules. */
const CALLING: readonly TransactionKind[] = ["SessionJoin", "SessionMove", "SessionTimeout", "SessionSettle"];
/**
 * Random instructions that follow each rules contract's code: STOP, ADD, JUMP, JUMPI, JUMPDEST, PUSH1, DUP1 and RETURN.
 * They are slow to analyze, because the processor cannot predict where a block ends.
 */
const FILLER = new Random(7).bytes(1 << 20).map((byte) => [0, 1, 0x56, 0x57, 0x5b, 0x60, 0x80, 0xf3][byte & 7] ?? 0);

/** Rules that return a state of one byte. */
const LIGHT_RULES = {
  address: getBytes("0x1111111111111111111111111111111111111105"),
  code: "0x60205f52600160205260605ff3",
};

/** What the segments of a batch are filled with. */
export type Load =
  | { readonly form: "posted" | "light" | "forced" | "rejected"; readonly kind: TransactionKind }
  | { readonly form: "entry"; readonly kind: (typeof PLAIN_ENTRIES)[number] | "Malformed" }
  | { readonly form: "empty"; readonly kind: "segment" };

/**
 * Each transaction type as it is posted, forced, and forced but rejected, every other entry type, and no content. The
 * light form of a type that calls rules is posted at a table with no wager and a state of one byte. It reads as many
 * leaves as the heavy form, but pays for changing few of them.
 */
export const LOADS: readonly Load[] = [
  ...(["posted", "forced", "rejected"] as const).flatMap((form) => TRANSACTION_KINDS.map((kind) => ({ form, kind }))),
  ...CALLING.map((kind) => ({ form: "light" as const, kind })),
  ...[...PLAIN_ENTRIES, "Malformed" as const].map((kind) => ({ form: "entry" as const, kind })),
  { form: "empty", kind: "segment" },
];

/** A segment's body, and the L1 queue entries that it consumes. */
export interface Content {
  readonly body: Uint8Array;
  readonly entries: readonly Uint8Array[];
}

export interface HostileBatch extends PostedBatch {
  readonly entries: readonly Uint8Array[];
  /** The work that the batch adds to the counter, without the gas of its calls, which they leave almost unused. */
  readonly work: number;
}

/**
 * Returns the bytecode at an address that `HostilePoster` has used for rules. It has the maximum size, and gives the
 * most expensive response. It uses almost no gas, because the time for gas is measured separately.
 */
export function hostileCodeAt(address: string): Uint8Array {
  const rules = [...Object.values(HEAVY_RULES), LIGHT_RULES].find((each) =>
    hexlify(each.address).endsWith(address.slice(-2)),
  );
  const from = (Number(address.slice(0, 10)) * 7_919) % (FILLER.length - MAX_CODE_BYTES);
  const code = FILLER.slice(from, from + MAX_CODE_BYTES);
  code.set(getBytes((rules ?? fail("unknown rules")).code.replace(BURN, "5b".repeat(BURN.length / 2))));
  return code;
}

/**
 * Builds the batches that are slowest for a follower to execute. Each has one type of transaction or entry, in the form
 * with the most and the longest leaves. No two of them share a leaf or a rules contract, and the leaves are scattered
 * over the whole state tree.
 */
export class HostilePoster {
  /** The addresses of all rules contracts that the batches call. */
  readonly rulesAddresses: string[] = [];
  private readonly random = new Random(1);
  private readonly planted = new Map<number, Leaf>();
  private readonly leaves = { leaf: (index: number) => this.planted.get(index) };
  private readonly signers: KnownSigners;

  constructor(private readonly accounts: Awaited<ReturnType<typeof makeAccounts>>) {
    this.signers = new KnownSigners(accounts.crypto, Infinity);
  }

  /** Returns a segment that is filled with one load. */
  content(load: Load): Content {
    const isCalling = CALLING.some((kind) => kind === load.kind);
    const plant = (leaf: Leaf): number => this.plant(load.form === "light" ? lightened(leaf) : leaf, isCalling);
    const maker = new Maker(this.random, { plant, peek: this.leaves.leaf });
    const consuming = (entries: readonly Uint8Array[]): Content => ({ body: Uint8Array.of(entries.length), entries });
    if (load.form === "empty") return consuming([]);
    if (load.form === "entry") return consuming(fill(load.kind).map(() => maker.entry(load.kind)));

    const { form, kind } = load;
    const transactions = fill(kind).map(() =>
      form === "rejected" ? this.rejected(maker, kind) : this.signed(maker.transaction(kind)),
    );
    if (form === "posted" || form === "light") {
      return { body: new Uint8Array(Buffer.concat([Uint8Array.of(0), ...transactions])), entries: [] };
    }
    const queuedAt = contextOf(this.signers, this.accounts.digests).time - 100n;
    const sender = SIGNER.address;
    return consuming(transactions.map((body) => encodeL1QueueEntry({ kind: "Forced", queuedAt, sender, body })));
  }

  /** Writes the leaves that the segments refer to into a ledger, and returns batch 0 with the resulting state. */
  begin(ledger: Ledger): KnownBatch {
    const leaves = new Map([...this.planted].map(([index, leaf]) => [index, encodeLeaf(leaf)]));
    ledger.revert({ leaves, nextLeaf: ledger.nextLeaf, queue: 0n, work: 0n });
    const { time } = contextOf(this.signers, this.accounts.digests);
    return this.withState(firstBatch({ number: 1n, timestamp: time }), ledger);
  }

  /** Executes segments of one load on the poster's own ledger, and returns them as the batch that follows `parent`. */
  async post(
    parent: KnownBatch,
    load: Load,
    contents: readonly Content[],
    rules: RulesExecutor,
  ): Promise<HostileBatch> {
    const { ledger, digests } = this.accounts;
    const entries = contents.flatMap((content) => content.entries);
    const before = parent.batch.state;
    const context = { ...contextOf(this.signers, digests), queueTo: before.queue + BigInt(entries.length) };
    const entryAt = (number: bigint): Uint8Array => entries[Number(number - before.queue)] as Uint8Array;
    let granted = 0;
    const counting: RulesExecutor = {
      execute(call) {
        granted += call.callGas;
        return rules.execute(call);
      },
    };
    const mustApply = load.form !== "rejected" && load.kind !== "Malformed";
    const segments: PostedSegment[] = [];
    for (const { body } of contents) {
      const run = await runSegment(ledger, body, entryAt, context, counting);
      const results = [...run.entries, ...run.transactions];
      if (results.some((result) => (result === RESULT.Applied) !== mustApply)) {
        fail(`the load ${nameOf(load)} has the unexpected results ${results.join()}`);
      }
      ledger.commit(run.queue);
      segments.push({ body, claimed: ledger.state().hash });
    }
    const batch = { ...parent.batch, number: parent.batch.number + 1n, parent: getBytes(parent.hash) };
    return { ...this.withState(batch, ledger), segments, entries, work: Number(ledger.work - before.work) - granted };
  }

  /** Signs and encodes a transaction. A wrong nonce makes it fail at its last check. */
  private signed(transaction: Transaction, nonceError = 0n): Uint8Array {
    const { digests, sign } = this.accounts;
    const signing = signingOf(this.leaves, transaction);
    const leafContext = leafContextOf(this.leaves, transaction);
    if (signing === undefined || leafContext === undefined) return encodeSigned({ transaction, signature: undefined });
    const digest = digests.digest(transaction, leafContext, { ...signing, nonce: signing.nonce + nonceError });
    const signature = sign(getBytes(SIGNER.key.privateKey), digest);
    if (nonceError === 0n) this.signers.learn([{ digest, signature }], [SIGNER.address]);
    return encodeSigned({ transaction, signature });
  }

  /** Returns a transaction that fails as late as its type can, so that it reads leaves but pays for changing none. */
  private rejected(maker: Maker, kind: TransactionKind): Uint8Array {
    const sessionOf = (other: "SessionSettle" | "SessionTimeout"): number =>
      (maker.transaction(other) as TransactionOf<typeof other>).session;
    // The session of a timeout is not over, and the one of a settlement is not overdue.
    if (kind === "SessionSettle") return this.signed({ kind, session: sessionOf("SessionTimeout") });
    if (kind === "SessionTimeout") return this.signed({ kind, session: sessionOf("SessionSettle") });
    if (kind === "CollectFees") return this.signed({ kind, leaf: maker.longLeaf() });
    return this.signed(maker.transaction(kind), 1n);
  }

  private withState(header: KnownBatch["batch"], ledger: Ledger): KnownBatch {
    const { hash: _hash, ...state } = ledger.state();
    const batch = { ...header, state };
    return { batch, hash: hexlify(batchHash(this.accounts.crypto, batch)) };
  }

  private plant(leaf: Leaf, isCalling: boolean): number {
    const index = 1 + this.random.below(this.accounts.ledger.nextLeaf - 1);
    if (this.planted.has(index)) return this.plant(leaf, isCalling);
    this.planted.set(index, leaf);
    if (leaf.kind === "Game" && isCalling) {
      const rules = leaf.rules.slice();
      new DataView(rules.buffer).setUint32(0, this.rulesAddresses.length);
      this.rulesAddresses.push(hexlify(rules));
      this.planted.set(index, { ...leaf, rules, callGas: MIN_CALL_GAS });
    }
    return index;
  }
}

/** Returns the form of a leaf with which a transaction changes the fewest leaves and bytes. */
function lightened(leaf: Leaf): Leaf {
  if (leaf.kind === "Session") return { ...leaf, stake: 0n, state: Uint8Array.of(1) };
  const returnsLongState = leaf.kind === "Game" && same(leaf.rules, HEAVY_RULES.state.address);
  return returnsLongState ? { ...leaf, rules: LIGHT_RULES.address } : leaf;
}

export function nameOf({ form, kind }: Load): string {
  return `${form} ${kind}`;
}
