import { fail } from "node:assert";
import { availableParallelism } from "node:os";
import { SigningKey, concat, getBytes, id } from "ethers";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import type { WorkRates } from "../../../protocol/layer2/batches/batchRateLimiter";
import { MAX_IN_SEGMENT } from "../../../protocol/layer2/batches/meter";
import { FORBIDDEN, workOfTransaction } from "../../../protocol/layer2/batches/work";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { SIGNATURE_BYTES, TransactionDigests, encodeSigned } from "../../../protocol/layer2/transactions/transactions";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { WasmEvm } from "../../../sdk/rules/engine/wasmEvm";
import { runSegment } from "../replica/segmentRun";
import { createLedgerCrypto, hasNativeRecovery } from "../signatures/ledgerCrypto";
import type { Machine } from "./judgeMachine";

const DURATION_MS = 10_000;
const SIGNATURES_IN_SAMPLE = 64;
const SEGMENTS_IN_SAMPLE = 8;
const ACCOUNTS = 4_096;
/** The distance between the accounts of consecutive transfers. It is odd, so every account gets its turn. */
const STRIDE = 1_657;

const PUSH_MAX = `7f${"ff".repeat(32)}`;
const PUSH_160_BITS = `73${"ff".repeat(19)}f1`;
/** Loops of the instructions that are slowest for their gas: the pushed operands, and the repeated instructions. */
const SLOWEST_RULES = [
  // PUSH2 0x34ff PUSH0 KECCAK256 POP
  { operands: "", body: "6134ff5f2050" },
  // DUP3 DUP3 DUP3 MULMOD POP
  { operands: PUSH_160_BITS + PUSH_MAX + PUSH_MAX, body: "8282820950" },
  // DUP2 DUP2 EXP POP
  { operands: PUSH_MAX + PUSH_MAX, body: "81810a50" },
];
/** The EVM charges a block's gas in advance, so a call would run out of gas early in a much longer loop. */
const REPEATS_IN_LOOP = 16;

/** Does a few milliseconds of one kind of work, and returns the microseconds that the batch rate limit charges for it. */
type Load = () => number | Promise<number>;

/**
 * Measures this machine against the rates of a rollup. Each kind of work is sampled in turn, and its fastest sample
 * counts, because other programs can only slow it down.
 * @param durationMs How long to take samples. Each kind of work is sampled at least once.
 */
export async function measureMachine(rates: WorkRates, durationMs = DURATION_MS): Promise<Machine> {
  const crypto = await createLedgerCrypto();
  const loads = [...(await rulesLoads(rates)), signatureLoad(rates, crypto), segmentLoad(rates, crypto)];
  const shares = new Map<Load, number>();
  const end = performance.now() + durationMs;
  do {
    for (const load of loads) {
      const began = performance.now();
      const chargedMicros = await load();
      const share = (1_000 * (performance.now() - began)) / chargedMicros;
      shares.set(load, Math.min(share, shares.get(load) ?? Infinity));
    }
  } while (performance.now() < end);
  return { share: Math.max(...shares.values()), cores: availableParallelism(), hasNativeRecovery: hasNativeRecovery() };
}

async function rulesLoads({ gasPerMicro }: WorkRates): Promise<readonly Load[]> {
  const evm = await WasmEvm.create();
  return SLOWEST_RULES.map(({ operands, body }) => {
    const start = (operands.length / 2).toString(16).padStart(2, "0");
    // operands JUMPDEST body... PUSH1 start JUMP
    const code = getBytes(`0x${operands}5b${body.repeat(REPEATS_IN_LOOP)}60${start}56`);
    return () => evm.run(code, new Uint8Array(), MAX_CALL_GAS).gasUsed / Number(gasPerMicro);
  });
}

/** Recovers signers, as the follower's second thread does. */
function signatureLoad({ gasPerMicro }: WorkRates, crypto: LedgerCrypto): Load {
  const digest = getBytes(id("digest"));
  const signature = getBytes(new SigningKey(id("key")).sign(digest).compactSerialized);
  return () => {
    for (let i = 0; i < SIGNATURES_IN_SAMPLE; i++) crypto.recover(digest, signature);
    return (SIGNATURES_IN_SAMPLE * workOfTransaction("Transfer")) / Number(gasPerMicro);
  };
}

/** Executes full segments of transfers between scattered accounts, and copies their changes to the final state. */
function segmentLoad({ gasPerMicro, segmentMicros }: WorkRates, crypto: LedgerCrypto): Load {
  const ledger = ledgerWithAccounts(crypto);
  const settled = ledgerWithAccounts(crypto);
  const digests = new TransactionDigests(crypto, new Uint8Array(32));
  // As in a follower, this thread assumes the signatures, so the transfers need no real ones.
  const context = { time: 0n, queueTime: 0n, queueTo: 0n, movesHalt: NO_HALT, digests, crypto, assume: () => {} };
  const rules = { execute: () => fail("a transfer called a game's rules") };
  const bodies = Array.from({ length: SEGMENTS_IN_SAMPLE }, (_, segment) => transfersOf(segment));
  return async () => {
    const before = ledger.work;
    for (const body of bodies) {
      await runSegment(ledger, body, () => fail("no entry was queued"), context, rules);
      const changed = [...ledger.commit(0n).leaves.keys()];
      const { nextLeaf, queue, work } = ledger.state();
      settled.revert({ leaves: new Map(changed.map((index) => [index, ledger.bytes(index)])), nextLeaf, queue, work });
      settled.state();
    }
    if (ledger.work >= FORBIDDEN) fail("a transfer of the speed check was not applied");
    return Number(BigInt(bodies.length) * segmentMicros + (ledger.work - before) / gasPerMicro);
  };
}

function ledgerWithAccounts(crypto: LedgerCrypto): Ledger {
  const ledger = new Ledger(crypto);
  const owner = new Uint8Array(20).fill(1);
  for (let i = 0; i < ACCOUNTS; i++) {
    const account = ledger.append({ kind: "Account", owner, nonce: 0n, keys: [] });
    ledger.append({ kind: "Balance", account, asset: 0, amount: 10n ** 18n });
  }
  ledger.commit(0n);
  ledger.state();
  return ledger;
}

/** Returns the body of a segment that is filled with transfers. */
function transfersOf(segment: number): Uint8Array {
  const balanceOf = (turn: number): number => 2 + 2 * ((turn * STRIDE) % ACCOUNTS);
  const transfers = Array.from({ length: MAX_IN_SEGMENT }, (_, i) => {
    const turn = 2 * (segment * MAX_IN_SEGMENT + i);
    const transaction = { kind: "Transfer", from: balanceOf(turn), to: balanceOf(turn + 1), amount: 1n } as const;
    return encodeSigned({ transaction, signature: new Uint8Array(SIGNATURE_BYTES) });
  });
  return getBytes(concat([Uint8Array.of(0), ...transfers]));
}
