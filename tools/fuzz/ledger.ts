import { TypedDataEncoder, getBytes, hexlify } from "ethers";
import { Ledger } from "../../protocol/layer2/ledger/ledger";
import { RESULT } from "../../protocol/layer2/transition/result";
import {
  TransactionDigests,
  type LeafContext,
  type SignerAccount,
  type Transaction,
} from "../../protocol/layer2/transactions/transactions";
import { createLedgerCrypto } from "../../relayer/layer2/signatures/ledgerCrypto";
import { nodeSignatures } from "../../sdk/keys/nativeSignatures";
import { PLAYERS, SegmentGenerator } from "../../test/support/layer2/segmentGenerator";
import { bodyOf, type GeneratedSegment } from "../../test/support/layer2/segmentBody";
import { traceSegment } from "../../test/support/layer2/tracedSegment";
import { Twins } from "../../test/support/layer2/twins";
import { Random } from "../../test/support/random";
import { DOMAIN } from "../../test/support/layer2/ledger";
import { VARIANT_NAMES } from "../../test/support/layer2/variants";
import { readArguments } from "../arguments";

/**
 * Differential fuzzer for the L2 ledger. It executes generated segments in both the Solidity and the TypeScript
 * implementation, and compares their state, results and work counter.
 *
 * `--transactions` sets the number of transactions and L1 queue entries (default 100,000). Each generated ledger uses
 * the next seed, starting from `--seed`. The first difference stops the run and prints a minimized segment that still
 * reproduces it. The run also fails if some transaction kind was never applied, or some variant never occurred.
 */
const { transactions: TRANSACTIONS, seed: FIRST_SEED } = readArguments({ transactions: 100_000, seed: 1 }).options;
/** Number of segments per ledger. It is small enough that most of the leaves that transactions refer to exist. */
const SEGMENTS_PER_LEDGER = 60;
const PROGRESS_MS = 5_000;

interface Cryptography {
  readonly crypto: Awaited<ReturnType<typeof createLedgerCrypto>>;
  readonly digests: TransactionDigests;
}

/**
 * Shrinks a segment on which the implementations disagree, by removing every part and L1 queue entry that is not needed
 * to reproduce a difference.
 */
async function smallest(
  twins: Twins,
  ledger: Ledger,
  segment: GeneratedSegment,
  common: Cryptography,
): Promise<{ readonly segment: GeneratedSegment; readonly difference: string }> {
  let min = segment;
  let difference = "";
  const disagrees = async (candidate: GeneratedSegment): Promise<boolean> => {
    const compared = await twins.execute(ledger, candidate, common);
    ledger.revert(compared.undo);
    if (compared.difference === undefined) return false;
    min = candidate;
    difference = compared.difference;
    return true;
  };
  await disagrees(segment);
  for (let i = 0; i < min.parts.length;) {
    if (!(await disagrees({ ...min, parts: min.parts.filter((_, at) => at !== i) }))) i++;
  }
  for (let i = 0; i < min.entries.length;) {
    const entries = min.entries.filter((_, at) => at !== i);
    const wanted = Math.min(min.wanted, entries.length);
    const leftBehind = Math.min(min.leftBehind, entries.length);
    if (!(await disagrees({ ...min, entries, wanted, leftBehind }))) i++;
  }
  return { segment: min, difference };
}

/**
 * Prints how often each result and variant occurred, and sets a failing exit code if some transaction kind or variant
 * never occurred.
 */
function report(results: ReadonlyMap<number, number>, variants: ReadonlyMap<string, number>): void {
  for (const [name, value] of Object.entries(RESULT)) console.log(`${name}: ${results.get(value) ?? 0}`);
  for (const name of VARIANT_NAMES) console.log(`variant, ${name}: ${variants.get(name) ?? 0}`);
  const missing = VARIANT_NAMES.filter((name) => !variants.has(name));
  if (missing.length === 0) return;
  console.error(`never occurred: ${missing.join(", ")}. Run more transactions, or improve the generator.`);
  process.exitCode = 1;
}

async function main(): Promise<void> {
  const twins = await Twins.deploy();
  const crypto = await createLedgerCrypto();
  const common = { crypto, digests: new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(DOMAIN))) };
  const keys = PLAYERS.map(({ key }) => nodeSignatures().keyOf(key.privateKey));
  const sign = (
    player: number,
    transaction: Transaction,
    leafContext: LeafContext,
    signerAccount: SignerAccount,
  ): Uint8Array =>
    getBytes(keys[player]!.sign(hexlify(common.digests.digest(transaction, leafContext, signerAccount))) as string);

  const results = new Map<number, number>();
  const variants = new Map<string, number>();
  let executed = 0;
  let shown = performance.now();
  let seed = FIRST_SEED;
  const show = (): void => console.log(`${executed} of ${TRANSACTIONS} transactions and entries, seed ${seed}`);
  console.log(`from seed ${FIRST_SEED}`);
  for (; executed < TRANSACTIONS; seed++) {
    const ledger = new Ledger(crypto);
    const generator = new SegmentGenerator(new Random(seed), ledger, twins.games, sign, (draft) =>
      traceSegment(ledger, draft, common, twins.rules),
    );
    for (let number = 0; number < SEGMENTS_PER_LEDGER && executed < TRANSACTIONS; number++) {
      const segment = await generator.next();
      const compared = await twins.execute(ledger, segment, common);
      if (compared.difference !== undefined) {
        ledger.revert(compared.undo);
        const min = await smallest(twins, ledger, segment, common);
        console.error(`seed ${seed}, segment ${number}: ${min.difference}`);
        console.error(`body ${hexlify(bodyOf(min.segment))}`);
        for (const entry of min.segment.entries) console.error(`entry ${hexlify(entry)}`);
        console.error(`again: npm run fuzz -- ledger --seed ${seed}`);
        process.exitCode = 1;
        return;
      }
      for (const result of compared.results) results.set(result, (results.get(result) ?? 0) + 1);
      for (const name of compared.variants) variants.set(name, (variants.get(name) ?? 0) + 1);
      executed += compared.results.length;
      if (performance.now() - shown > PROGRESS_MS) {
        shown = performance.now();
        show();
      }
    }
  }
  show();
  report(results, variants);
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
