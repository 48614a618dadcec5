import {
  HDNodeWallet,
  Signature,
  SigningKey,
  TypedDataEncoder,
  getBytes,
  hexlify,
  keccak256,
  recoverAddress,
} from "ethers";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { forcedBytes, type L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { Ledger, type Undo } from "../../../protocol/layer2/ledger/ledger";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { executeSegment, type SegmentResult } from "../../../protocol/layer2/batches/segment";
import { FORBIDDEN } from "../../../protocol/layer2/work";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import {
  TRANSACTIONS,
  TransactionDigests,
  encodeTransaction,
  typedFields,
  contextHashOf,
  type LeafContext,
  type SignerAccount,
  type Transaction,
  type TransactionKind,
} from "../../../protocol/layer2/transactions/transactions";
import type { Value, Wire } from "../../../protocol/layer2/wireFormat";
import { signingOf } from "../../../protocol/layer2/transactions/signing";
import { NO_ADDRESS } from "../../../protocol/layer2/ledger/leaves";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { nodeSignatures } from "../../../sdk/keys/nativeSignatures";
import { signCompact } from "../signCompact";

/** Half the order of secp256k1: an `s` above it is high, which ethers accepts and the ledger does not. */
const HALF_ORDER = 0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0n;

/** Uses only ethers, so that tests can compare the faster implementations with it. */
export const referenceCrypto: LedgerCrypto = {
  keccak256: (bytes) => getBytes(keccak256(bytes)),
  recover: (digest, signature) => {
    try {
      const parsed = Signature.from(hexlify(signature));
      if (BigInt(parsed._s) > HALF_ORDER) return undefined;
      return getBytes(recoverAddress(hexlify(digest), parsed));
    } catch {
      return undefined;
    }
  },
};

const ecdsa = nodeSignatures();

/** Like {@link referenceCrypto}, but recovers signers with libsecp256k1 if that is installed. */
export const crypto: LedgerCrypto = {
  keccak256: referenceCrypto.keccak256,
  recover: (digest, signature) => {
    const signer = ecdsa.recover(hexlify(digest), hexlify(signature));
    return signer === undefined ? undefined : getBytes(signer);
  },
};

export const DOMAIN = {
  name: "COS GameNet",
  version: "1",
  chainId: 31_337n,
  verifyingContract: "0x00000000000000000000000000000000000C0575",
};

export const digests = new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(DOMAIN)));

const PLAYERS_ROOT = HDNodeWallet.fromSeed(keccak256("0x0505"));
const players = new Map<number, HDNodeWallet>();

/** A player's key, by number. Each key is derived once, because that is slow. */
export function player(number: number): { readonly key: SigningKey; readonly address: Uint8Array } {
  const wallet = players.get(number) ?? PLAYERS_ROOT.deriveChild(number);
  players.set(number, wallet);
  return { key: wallet.signingKey, address: getBytes(wallet.address) };
}

/** The ledger whose leaves a signer sees. */
export type Seen = Pick<Ledger, "committedLeaf">;

/** Context of a transaction's leaves in `seen`; zeros if a leaf is missing or of another kind. */
export function leafContextIn(seen: Seen, transaction: Transaction): LeafContext {
  const leafContext = leafContextOf({ leaf: (index) => seen.committedLeaf(index) }, transaction);
  return leafContext ?? zeros(transaction.kind);
}

/** Bytes of a forced transaction whose sender expects its leaves to stay as they are in `seen`. */
export function forcedIn(seen: Seen, transaction: Transaction, lastNonce?: bigint): Uint8Array {
  return forcedBytes(transaction, lastNonce, contextHashOf(crypto, transaction.kind, leafContextIn(seen, transaction)));
}

export function zeros(kind: TransactionKind): LeafContext {
  const bytes: Partial<Record<Wire, Uint8Array>> = { address: new Uint8Array(20), bytes8: new Uint8Array() };
  const small: readonly Wire[] = ["u8", "u16", "u32"];
  const zero = (wire: Wire): Value<Wire> => bytes[wire] ?? (small.includes(wire) ? 0 : 0n);
  return Object.fromEntries(Object.entries(TRANSACTIONS[kind].leafContext).map(([name, wire]) => [name, zero(wire)]));
}

/** The account that must sign a transaction in `seen`; zeros if there is none. */
export function signerAccountIn(seen: Seen, transaction: Transaction, nonce: bigint): SignerAccount {
  const { holder = 0, owner = NO_ADDRESS } =
    signingOf({ leaf: (index) => seen.committedLeaf(index) }, transaction) ?? {};
  return { holder, owner, nonce };
}

/** Kinds that no key may sign. */
export const OWNERS_KINDS: readonly TransactionKind[] = [
  "Withdraw",
  "ItemWithdraw",
  "ChangeOwner",
  "GrantKey",
  "GiveSeat",
];

/** A Unix second that no test reaches. */
export const NEVER = 1n << 40n;
/** Fields of a `SessionOpen` that restrict nothing: no items, no guests, no end. */
export const OPEN_TABLE = { item: 0, allowsItems: 0, startBy: NEVER, guests: new Uint8Array() } as const;

/** Signs a transaction as a wallet that sees these leaves does, by ethers' typed data. */
export function sign(
  key: SigningKey,
  transaction: Transaction,
  nonce: bigint,
  seen: Seen,
  domain = DOMAIN,
): Uint8Array {
  const signerAccount = signerAccountIn(seen, transaction, nonce);
  return signInContext(key, transaction, leafContextIn(seen, transaction), signerAccount, domain);
}

export function signInContext(
  key: SigningKey,
  transaction: Transaction,
  leafContext: LeafContext,
  signerAccount: SignerAccount,
  domain = DOMAIN,
): Uint8Array {
  const { kind, signerSlot = 0, ...values } = transaction;
  const readable = Object.fromEntries(
    Object.entries({ ...values, ...leafContext, ...signerAccount, signerSlot }).map(([name, value]) => [
      name,
      value instanceof Uint8Array ? hexlify(value) : value,
    ]),
  );
  const types = { [kind]: [...typedFields(kind)] };
  const digest = TypedDataEncoder.hash(domain, types, readable);
  return getBytes(signCompact(key, digest));
}

/** Encodes a segment. */
export function segmentOf(
  entries: number,
  ...transactions: readonly (readonly [Transaction, ...Uint8Array[]])[]
): Uint8Array {
  const parts = transactions.flatMap(([transaction, ...signatures]) => [encodeTransaction(transaction), ...signatures]);
  return Uint8Array.from([entries, ...parts.flatMap((part) => [...part])]);
}

export const TIME = 1_800_000_000n;

export function contextOf(overrides: Partial<BatchContext> = {}): BatchContext {
  return { time: TIME, queueTime: TIME - 60n, queueTo: 0n, movesHalt: NO_HALT, digests, crypto, ...overrides };
}

/** Drops a ledger's uncommitted changes, and sets or clears the forbidden bit of its work counter. */
export function setForbidden(ledger: Ledger, isForbidden: boolean): void {
  ledger.discard();
  const { nextLeaf, queue, work } = ledger;
  ledger.revert({ leaves: new Map(), nextLeaf, queue, work: isForbidden ? work | FORBIDDEN : work & ~FORBIDDEN });
}

/** Executes a segment on a ledger and commits it. */
export function run(
  ledger: Ledger,
  body: Uint8Array,
  entries: readonly L1QueueEntry[] = [],
  overrides: Partial<BatchContext> = {},
  callRules: (call: RulesCall) => RulesResult = () => undefined,
): SegmentResult & { readonly undo: Undo } {
  const queueTo = ledger.queue + BigInt(entries.length);
  const from = ledger.queue;
  const steps = executeSegment(
    ledger,
    body,
    from,
    (number) => entries[Number(number - from)] as L1QueueEntry,
    contextOf({ queueTo, ...overrides }),
  );
  let step = steps.next();
  while (step.done !== true) step = steps.next(callRules(step.value));
  return { ...step.value, undo: ledger.commit(step.value.queue) };
}
