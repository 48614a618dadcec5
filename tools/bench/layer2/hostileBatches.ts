import { fail } from "node:assert";
import { getBytes, hexlify } from "ethers";
import { MIN_CALL_GAS } from "../../../protocol/game/gameCall";
import { batchHash, type PostedSegment } from "../../../protocol/layer2/batch";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { encodeLeaf, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import { encodeSigned, type TransactionKind } from "../../../protocol/layer2/transactions/transactions";
import { firstBatch } from "../../../relayer/layer2/contract/rollupCalls";
import type { KnownBatch } from "../../../relayer/layer2/replica/knownBatch";
import type { PostedBatch } from "../../../relayer/layer2/replica/replica";
import { runSegment } from "../../../relayer/layer2/replica/segmentRun";
import { KnownSigners } from "../../../relayer/layer2/signatures/knownSigners";
import type { RulesExecutor } from "../../../sdk/rules/rulesExecutor";
import { BURN, HEAVY_RULES, Maker, SIGNER, fill } from "../../../test/support/layer2/heaviestSegments";
import { Random } from "../../../test/support/random";
import { commit, contextOf, type makeAccounts } from "./transfers";

const MAX_CODE_BYTES = 24_576;
/** The transaction types that call a game's rules. */
const CALLING: readonly TransactionKind[] = ["SessionJoin", "SessionMove", "SessionTimeout", "SessionSettle"];
/**
 * Random instructions that follow each rules contract's code: STOP, ADD, JUMP, JUMPI, JUMPDEST, PUSH1, DUP1 and RETURN.
 * They are slow to analyze, because the processor cannot predict where a block ends.
 */
const FILLER = new Random(7).bytes(1 << 20).map((byte) => [0, 1, 0x56, 0x57, 0x5b, 0x60, 0x80, 0xf3][byte & 7] ?? 0);

/**
 * Returns the bytecode at an address that `HostilePoster` has used for rules. It has the maximum size, and gives the
 * most expensive response. It uses almost no gas, because the batch rate limit charges for gas separately.
 */
export function hostileCodeAt(address: string): Uint8Array {
  const rules = Object.values(HEAVY_RULES).find((each) => hexlify(each.address).endsWith(address.slice(-2)));
  const from = (Number(address.slice(0, 10)) * 7_919) % (FILLER.length - MAX_CODE_BYTES);
  const code = FILLER.slice(from, from + MAX_CODE_BYTES);
  code.set(getBytes((rules ?? fail("unknown rules")).code.replace(BURN, "5b".repeat(BURN.length / 2))));
  return code;
}

/**
 * Builds the batches that are slowest for a follower to execute. Each has one type of transaction, in the form with the
 * most and the longest leaves. No two transactions share a leaf or a rules contract, and the leaves are scattered over
 * the whole state tree.
 */
export class HostilePoster {
  /** The addresses of all rules contracts that the batches call. */
  readonly rulesAddresses: string[] = [];
  private readonly random = new Random(1);
  private readonly planted = new Map<number, Leaf>();
  private readonly signers: KnownSigners;

  constructor(private readonly accounts: Awaited<ReturnType<typeof makeAccounts>>) {
    this.signers = new KnownSigners(accounts.crypto, Infinity);
  }

  /** Returns the body of a segment that is filled with transactions of one type. */
  body(kind: TransactionKind): Uint8Array {
    const { digests, sign } = this.accounts;
    const leaves = { leaf: (index: number) => this.planted.get(index) };
    const maker = new Maker(this.random, { plant: (leaf) => this.plant(kind, leaf), peek: leaves.leaf });
    const transactions = fill(kind).map(() => {
      const transaction = maker.transaction(kind);
      const [signing, leafContext] = [signingOf(leaves, transaction), leafContextOf(leaves, transaction)];
      if (signing === undefined || leafContext === undefined) return { transaction, signature: undefined };
      const digest = digests.digest(transaction, leafContext, signing);
      const signature = sign(getBytes(SIGNER.key.privateKey), digest);
      this.signers.learn([{ digest, signature }], [SIGNER.address]);
      return { transaction, signature };
    });
    return new Uint8Array(Buffer.concat([Uint8Array.of(0), ...transactions.map(encodeSigned)]));
  }

  /** Writes the leaves that the bodies refer to into a ledger, and returns batch 0 with the resulting state. */
  begin(ledger: Ledger): KnownBatch {
    const leaves = new Map([...this.planted].map(([index, leaf]) => [index, encodeLeaf(leaf)]));
    ledger.revert({ leaves, nextLeaf: ledger.nextLeaf, queue: 0n, work: 0n });
    const { time } = contextOf(this.signers, this.accounts.digests);
    return this.withState(firstBatch({ number: 1n, timestamp: time }), ledger);
  }

  /** Executes segments on the poster's own ledger, and returns them as the batch that follows `parent`. */
  async post(parent: KnownBatch, bodies: readonly Uint8Array[], rules: RulesExecutor): Promise<PostedBatch> {
    const { ledger, digests } = this.accounts;
    const context = contextOf(this.signers, digests);
    const segments: PostedSegment[] = [];
    for (const body of bodies) {
      commit(ledger, await runSegment(ledger, body, () => fail("no entry was queued"), context, rules));
      segments.push({ body, claimed: ledger.state().hash });
    }
    const batch = { ...parent.batch, number: parent.batch.number + 1n, parent: getBytes(parent.hash) };
    return { ...this.withState(batch, ledger), segments };
  }

  private withState(header: KnownBatch["batch"], ledger: Ledger): KnownBatch {
    const { hash: _hash, ...state } = ledger.state();
    const batch = { ...header, state };
    return { batch, hash: hexlify(batchHash(this.accounts.crypto, batch)) };
  }

  private plant(kind: TransactionKind, leaf: Leaf): number {
    const index = 1 + this.random.below(this.accounts.ledger.nextLeaf - 1);
    if (this.planted.has(index)) return this.plant(kind, leaf);
    this.planted.set(index, leaf);
    if (leaf.kind === "Game" && CALLING.includes(kind)) {
      const rules = leaf.rules.slice();
      new DataView(rules.buffer).setUint32(0, this.rulesAddresses.length);
      this.rulesAddresses.push(hexlify(rules));
      this.planted.set(index, { ...leaf, rules, callGas: MIN_CALL_GAS });
    }
    return index;
  }
}
