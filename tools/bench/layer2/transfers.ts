import { fail } from "node:assert";
import { createRequire } from "node:module";
import { TypedDataEncoder, getBytes } from "ethers";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import {
  TransactionDigests,
  encodeTransaction,
  type Transaction,
} from "../../../protocol/layer2/transactions/transactions";
import type { KnownSigners } from "../../../relayer/layer2/signatures/knownSigners";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { executeSegment, type SegmentResult } from "../../../protocol/layer2/batches/segment";
import { RESULT } from "../../../protocol/layer2/transition/result";

/** The part of the package `secp256k1` that is used here. */
interface Secp256k1 {
  publicKeyCreate(secret: Uint8Array, compressed: boolean): Uint8Array;
  ecdsaSign(digest: Uint8Array, secret: Uint8Array): { readonly signature: Uint8Array; readonly recid: number };
}

type SignDigest = (secret: Uint8Array, digest: Uint8Array) => Uint8Array;

export const IN_SEGMENT = 16;
const AMOUNT = 10n ** 18n;
const DOMAIN = { name: "COS GameNet", version: "1", chainId: 56, verifyingContract: `0x${"c0".repeat(20)}` };
const TIME = 1_800_000_000n;

/** A benchmark workload: a layer 2 state with many accounts, and transfers between random accounts. */
export interface Load {
  readonly ledger: Ledger;
  readonly crypto: LedgerCrypto;
  readonly digests: TransactionDigests;
  /** Segments of 16 transfers, all valid in this order. */
  readonly bodies: readonly Uint8Array[];
}

/** Creates accounts with one balance each, and commits them segment by segment, as deposits would. */
export function openAccounts(ledger: Ledger, owners: readonly Uint8Array[], accounts: number): void {
  for (let i = 0; i < accounts; i++) {
    const owner = owners[i % owners.length] as Uint8Array;
    const account = ledger.append({ kind: "Account", owner, nonce: 0n, keys: [] });
    ledger.append({ kind: "Balance", account, asset: 0, amount: AMOUNT });
    if (i % IN_SEGMENT === 0) ledger.commit(0n);
    // Compute the root periodically, because the tree buffers every change until then.
    if (i % 4_096 === 0) ledger.state();
  }
  ledger.commit(0n);
  ledger.state();
}

/**
 * Returns a signer that uses the native `secp256k1` package, and throws if that is not installed. Signing with noble
 * would take half a minute.
 */
export function nativeSigner(): { readonly sign: SignDigest; readonly publicKey: (secret: Uint8Array) => Uint8Array } {
  try {
    const native = createRequire(__filename)("secp256k1/bindings.js") as Secp256k1;
    return {
      publicKey: (secret) => native.publicKeyCreate(secret, false),
      sign(secret, digest) {
        const { signature, recid } = native.ecdsaSign(digest, secret);
        signature[32] = (signature[32] as number) | (recid << 7);
        return signature;
      },
    };
  } catch {
    throw new Error("the package secp256k1 is not installed, and figures without it would mislead");
  }
}

/** Creates a layer 2 state whose accounts are assigned round-robin to `senders` keys. */
export async function makeAccounts(accounts: number, senders: number) {
  const crypto = await createLedgerCrypto();
  const digests = new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(DOMAIN)));
  const { sign, publicKey } = nativeSigner();
  const secrets = Array.from({ length: senders }, (_, i) => crypto.keccak256(new TextEncoder().encode(`sender ${i}`)));
  const owners = secrets.map((secret) => crypto.keccak256(publicKey(secret).subarray(1)).slice(12));
  const ledger = new Ledger(crypto);
  openAccounts(ledger, owners, accounts);
  return { ledger, crypto, digests, secrets, owners, sign };
}

export async function makeLoad(accounts: number, senders: number, transfers: number): Promise<Load> {
  const made = await makeAccounts(accounts, senders);
  return { ...made, bodies: Array.from({ length: Math.ceil(transfers / IN_SEGMENT) }, transferSegments(made)) };
}

/**
 * Returns a function that builds and signs the next segment of transfers between random accounts. If `signers` is
 * given, each signature's signer is added to that cache.
 */
export function transferSegments(
  { ledger, digests, secrets, owners, sign }: Awaited<ReturnType<typeof makeAccounts>>,
  signers?: KnownSigners,
): () => Uint8Array {
  const accounts = (ledger.nextLeaf - 1) / 2;
  const senders = secrets.length;
  const nonces = new Map<number, bigint>();
  let state = 1;
  const below = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  return () => {
    const parts: Uint8Array[] = [Uint8Array.of(0)];
    for (let i = 0; i < IN_SEGMENT; i++) {
      const from = below(accounts);
      const to = (from + 1 + below(accounts - 1)) % accounts;
      const transaction: Transaction = { kind: "Transfer", from: 2 * from + 2, to: 2 * to + 2, amount: 1_000_000n };
      const nonce = nonces.get(from) ?? 0n;
      nonces.set(from, nonce + 1n);
      const secret = secrets[from % senders] as Uint8Array;
      const leafContext = { receiver: owners[to % senders] as Uint8Array, asset: 0 };
      const signerAccount = { holder: 2 * from + 1, owner: owners[from % senders] as Uint8Array, nonce };
      const digest = digests.digest(transaction, leafContext, signerAccount);
      const signature = sign(secret, digest);
      signers?.learn([{ digest, signature }], [signerAccount.owner]);
      parts.push(encodeTransaction(transaction), signature);
    }
    return new Uint8Array(Buffer.concat(parts));
  };
}

export function contextOf(crypto: LedgerCrypto, digests: TransactionDigests): BatchContext {
  return { time: TIME, queueTime: TIME, queueTo: 0n, movesHalt: NO_HALT, digests, crypto };
}

/** Executes a segment of transfers and commits it. Throws if any transfer is invalid. */
export function execute(ledger: Ledger, body: Uint8Array, context: BatchContext): void {
  const step = executeSegment(ledger, body, 0n, () => fail("no entry was queued"), context).next();
  if (step.done !== true) return fail("a transfer asked for rules");
  commit(ledger, step.value);
}

export function commit(ledger: Ledger, { transactions, queue }: SegmentResult): void {
  if (transactions.some((result) => result !== RESULT.Applied)) fail("a transaction was refused");
  ledger.commit(queue);
}
