import { RLP, type NestedUint8Array } from "@ethereumjs/rlp";
import { Transaction, keccak256, toQuantity, type TransactionLike } from "ethers";
import { LRUCache } from "lru-cache";
import { bytesToHex, hexToBytes } from "../../protocol/hex";
import { nodeSignatures } from "../../sdk/keys/nativeSignatures";
import { BlobQueue } from "./blobQueue";
import type { NodeClient } from "./nodeClient";
import { RpcFailure } from "./rpcFailure";

export interface PoolRules {
  /** The minimum priority fee, in wei per gas. The base fee is 0. */
  readonly minPrice: bigint;
  /** The maximum gas limit of a transaction (EIP-7825). */
  readonly maxGas: bigint;
  /** Blocks whose number is a multiple of this accept blobs (BEP-657). */
  readonly blobInterval: number;
}

/** A transaction in the node's pool, in JSON-RPC's form. */
interface Pooled {
  readonly hash: string;
  readonly maxFeePerGas?: string;
  readonly maxPriorityFeePerGas?: string;
  readonly gasPrice: string;
  readonly maxFeePerBlobGas?: string;
}

interface BlobProofs {
  readonly commitments: readonly string[];
  readonly proofs: readonly string[];
}

interface Fees {
  readonly cap: bigint;
  readonly tip: bigint;
  readonly blob: bigint;
}

const MAX_BYTES = 131_072;
/** The number of parsed transactions to cache. */
const CACHE_SIZE = 64;
/** The number of transactions whose blob proofs are cached. */
const CACHED_PROOFS = 10_000;
const BLOB_GAS = 131_072n;
/**
 * The percentage by which a replacement transaction must raise each of its fees. `BLOB_RAISE` applies to blob
 * transactions instead.
 */
const RAISE = 10n;
const BLOB_RAISE = 100n;

/**
 * Checks transactions by the rules of BSC's pool before they reach the node. Blob transactions wait here for a block
 * that accepts them.
 */
export class Pool {
  readonly blobs: BlobQueue;
  /**
   * The KZG commitments and proofs of blobs, by transaction hash. They are cached here because the node stores neither.
   */
  readonly proofs = new LRUCache<string, BlobProofs>({ max: CACHED_PROOFS });

  constructor(
    private readonly node: NodeClient,
    private readonly rules: PoolRules,
  ) {
    this.blobs = new BlobQueue(node, rules.blobInterval);
  }

  /**
   * Validates a raw transaction. Returns its hash if it was added to the blob queue, or undefined if it must be
   * forwarded to the node. Throws BSC's error if BSC would reject it.
   */
  async admit(raw: string): Promise<string | undefined> {
    const signed = parse(raw);
    // Forward a malformed transaction, so that the node's error explains the problem.
    if (signed === undefined) return undefined;
    const { transaction, hash, from } = signed;
    this.checkFields(transaction, raw);
    if (from === undefined) return undefined;
    await this.checkAccount(transaction, hash, from);
    if (signed.proofs !== undefined) this.proofs.set(hash, signed.proofs);
    if (transaction.type !== 3 || this.rules.blobInterval === 1) return undefined;
    this.blobs.add({ transaction, from, raw });
    return hash;
  }

  private checkFields(transaction: Transaction, raw: string): void {
    const { chainId, gasLimit, type } = transaction;
    const { minPrice, maxGas } = this.rules;
    const size = raw.length / 2 - 1;
    if (chainId === 0n) throw new RpcFailure("only replay-protected (EIP-155) transactions allowed over RPC");
    if (type !== 3 && size > MAX_BYTES) {
      throw new RpcFailure(`oversized data: transaction size ${size}, limit ${MAX_BYTES}`);
    }
    if (gasLimit > maxGas) throw new RpcFailure(`transaction gas limit too high (cap: ${maxGas}, tx: ${gasLimit})`);
    const { tip } = feesOf(transaction);
    if (tip < minPrice) {
      throw new RpcFailure(`transaction gas price below minimum: gas tip cap ${tip}, minimum needed ${minPrice}`);
    }
  }

  private async checkAccount(transaction: Transaction, hash: string, from: string): Promise<void> {
    const { nonce, chainId } = transaction;
    const [id, count, balance, pooled] = (await this.node.askAll([
      ["eth_chainId", []],
      ["eth_getTransactionCount", [from, "latest"]],
      ["eth_getBalance", [from, "latest"]],
      ["eth_getTransactionBySenderAndNonce", [from, toQuantity(nonce)]],
    ])) as readonly [string, string, string, Pooled | null | undefined];
    if (chainId !== BigInt(id)) {
      throw new RpcFailure(`invalid chain id for signer: have ${chainId} want ${BigInt(id)}`);
    }
    if (nonce < Number(count)) throw new RpcFailure(`nonce too low: next nonce ${Number(count)}, tx nonce ${nonce}`);
    const waiting = this.blobs.at(from, nonce) ?? (pooled && asTransaction(pooled));
    if (waiting?.hash === hash) throw new RpcFailure("already known");
    const cost = costOf(transaction);
    const funds = BigInt(balance);
    if (funds < cost) {
      const shown = `balance ${funds}, tx cost ${cost}, overshot ${cost - funds}`;
      throw new RpcFailure(`insufficient funds for gas * price + value: ${shown}`);
    }
    if (waiting && !replaces(feesOf(transaction), feesOf(waiting))) {
      throw new RpcFailure("replacement transaction underpriced");
    }
  }
}

const signatures = nodeSignatures();

type Priced = Pick<TransactionLike, "hash" | "gasPrice" | "maxFeePerGas" | "maxPriorityFeePerGas" | "maxFeePerBlobGas">;

function asTransaction({ hash, gasPrice, ...fees }: Pooled): Priced {
  return { hash, gasPrice: fees.maxFeePerGas === undefined ? gasPrice : null, ...fees };
}

function feesOf({ gasPrice, maxFeePerGas, maxPriorityFeePerGas, maxFeePerBlobGas }: Priced): Fees {
  return {
    cap: BigInt(maxFeePerGas ?? gasPrice ?? 0),
    tip: BigInt(maxPriorityFeePerGas ?? gasPrice ?? 0),
    blob: BigInt(maxFeePerBlobGas ?? 0),
  };
}

function replaces(next: Fees, old: Fees): boolean {
  const raise = 100n + (old.blob > 0n ? BLOB_RAISE : RAISE);
  return (["cap", "tip", "blob"] as const).every((fee) => 100n * next[fee] >= raise * old[fee]);
}

function costOf(transaction: Transaction): bigint {
  const { gasLimit, value, blobVersionedHashes } = transaction;
  const { cap, blob } = feesOf(transaction);
  return gasLimit * cap + value + BigInt(blobVersionedHashes?.length ?? 0) * BLOB_GAS * blob;
}

/**
 * A decoded transaction with its hash and sender. They are computed separately, because ethers would take a tenth of a
 * second for a full-size transaction.
 */
interface Signed {
  /** The transaction without its blob sidecar. */
  readonly transaction: Transaction;
  readonly hash: string;
  readonly from: string | undefined;
  readonly proofs: BlobProofs | undefined;
}

/**
 * Caches parsed transactions by their raw hex. Parsing takes milliseconds, and senders rebroadcast a transaction to
 * every endpoint until it is mined.
 */
const parsed = new LRUCache<string, Signed>({ max: CACHE_SIZE });

function parse(raw: string): Signed | undefined {
  try {
    const signed = parsed.get(raw) ?? decode(hexToBytes(raw));
    parsed.set(raw, signed);
    return signed;
  } catch {
    return undefined;
  }
}

function decode(raw: Uint8Array): Signed {
  // A legacy transaction is a list without a type before it (EIP-2718).
  const type = raw.subarray(0, (raw[0] as number) < 0x80 ? 1 : 0);
  const list = RLP.decode(raw.subarray(type.length)) as NestedUint8Array;
  // With a sidecar, the transaction is the first item.
  const fields = Array.isArray(list[0]) ? list[0] : list;
  const bytes = Buffer.concat([type, RLP.encode(fields)]);
  const transaction = Transaction.from(`0x${bytes.toString("hex")}`);
  const { chainId, signature } = transaction;
  const unsigned = [...fields.slice(0, -3), ...(type.length === 0 ? [chainId, 0, 0] : [])];
  const digest = keccak256(Buffer.concat([type, RLP.encode(unsigned)]));
  const from = signature === null ? undefined : signatures.recover(digest, signature.compactSerialized);
  const [commitments = [], proofs = []] =
    fields === list ? [] : list.slice(-2).map((points) => (points as Uint8Array[]).map(bytesToHex));
  return { transaction, hash: keccak256(bytes), from, proofs: fields === list ? undefined : { commitments, proofs } };
}
