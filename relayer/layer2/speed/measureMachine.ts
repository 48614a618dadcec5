import { fail } from "node:assert";
import { availableParallelism } from "node:os";
import { SigningKey, concat, getBytes, id } from "ethers";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import type { WorkRates } from "../../../protocol/layer2/batches/batchRateLimiter";
import { MAX_IN_SEGMENT } from "../../../protocol/layer2/batches/meter";
import { FORBIDDEN, workOfTransaction } from "../../../protocol/layer2/work";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { SIGNATURE_BYTES, TransactionDigests, encodeSigned } from "../../../protocol/layer2/transactions/transactions";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { WasmEvm } from "../../../sdk/rules/engine/wasmEvm";
import { runSegment } from "../replica/segmentRun";
import { createLedgerCrypto, hasNativeRecovery } from "../signatures/ledgerCrypto";
import type { Machine } from "./judgeMachine";

const DURATION_MS = 10_000;
const SIGNATURES_IN_SAMPLE = 16;
const ACCOUNTS = 4_096;
/** The distance between the accounts of consecutive transfers. It is odd, so every account gets its turn. */
const STRIDE = 1_657;

const PUSH_MAX = `7f${"ff".repeat(32)}`;
const PUSH_160_BITS = `73${"ff".repeat(19)}f1`;
/**
 * The bytecode of rules that repeat the instructions that are slowest for their gas, for about 100,000 gas. They run to
 * their end, because a call that runs out of gas is charged for instructions that it has not executed.
 */
const SLOWEST_RULES = [
  // PUSH2 0x34ff PUSH0 KECCAK256 POP
  "6134ff5f2050".repeat(40),
  // DUP3 DUP3 DUP3 MULMOD POP
  PUSH_160_BITS + PUSH_MAX + PUSH_MAX + "8282820950".repeat(4_800),
  // DUP2 DUP2 EXP POP
  PUSH_MAX + PUSH_MAX + "81810a50".repeat(60),
];

/**
 * Does one kind of work, and returns the microseconds that the batch rate limit charges for it. It takes only a few
 * milliseconds, so that some samples are not interrupted even on a busy machine.
 */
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
  return SLOWEST_RULES.map((hex) => {
    const code = getBytes(`0x${hex}`);
    return () => {
      const { kind, gasUsed } = evm.run(code, new Uint8Array(), MAX_CALL_GAS);
      if (kind !== "returned") fail("a call of the speed check did not return");
      return gasUsed / Number(gasPerMicro);
    };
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

/** Executes a full segment of transfers between scattered accounts, and copies its changes to the final state. */
function segmentLoad({ gasPerMicro, segmentMicros }: WorkRates, crypto: LedgerCrypto): Load {
  const ledger = ledgerWithAccounts(crypto);
  const settled = ledgerWithAccounts(crypto);
  const digests = new TransactionDigests(crypto, new Uint8Array(32));
  // As in a follower, this thread assumes the signatures, so the transfers need no real ones.
  const context = { time: 0n, queueTime: 0n, queueTo: 0n, movesHalt: NO_HALT, digests, crypto, assume: () => {} };
  const rules = { execute: () => fail("a transfer called a game's rules") };
  const bodies = Array.from({ length: ACCOUNTS / (2 * MAX_IN_SEGMENT) }, (_, segment) => transfersOf(segment));
  let executed = 0;
  return async () => {
    const before = ledger.work;
    const body = bodies[executed % bodies.length] as Uint8Array;
    executed += 1;
    await runSegment(ledger, body, () => fail("no entry was queued"), context, rules);
    const changed = [...ledger.commit(0n).leaves.keys()];
    const { nextLeaf, queue, work } = ledger.state();
    if (work >= FORBIDDEN) fail("a transfer of the speed check was not applied");
    settled.revert({ leaves: new Map(changed.map((index) => [index, ledger.bytes(index)])), nextLeaf, queue, work });
    settled.state();
    return Number(segmentMicros + (work - before) / gasPerMicro);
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
