import { fail } from "node:assert";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize } from "node:v8";
import { MIN_CALL_GAS } from "../../../protocol/game/gameCall";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { CodeCache } from "../../../relayer/layer2/follower/codeCache";
import { StoredRules } from "../../../relayer/layer2/follower/storedRules";
import { redoBatch, undoBatch } from "../../../relayer/layer2/replica/journal";
import { Replica, type ReplicaDeps } from "../../../relayer/layer2/replica/replica";
import { ReplicaFile } from "../../../relayer/layer2/replica/replicaFile";
import { SignatureWorkers } from "../../../relayer/layer2/signatures/signatureWorkers";
import { systemClock } from "../../../runtime/systemClock";
import { RulesBookExecutor, type RulesExecutor } from "../../../sdk/rules/rulesExecutor";
import { hostileCodeAt, type HostileBatch } from "./hostileBatches";
import { makeAccounts } from "./transfers";

// The follower that `worstSegments.ts` measures. It prints the mean milliseconds of each batch as JSON.

/** How often the follower executes all batches. One more round comes first and fills the caches. */
const ROUNDS = 10;
const ROLLUP = { chainId: 56n, rollup: `0x${"c0".repeat(20)}` };

export const WORKLOAD_FILE = "workload.bin";

export interface Workload {
  readonly batches: readonly HostileBatch[];
  readonly rulesAddresses: readonly string[];
  /** The size of the follower's cache, in bytes. */
  readonly cacheBytes: number;
}

export function openState(
  directory: string,
  crypto: LedgerCrypto,
  cacheBytes: number,
  provesFinal = true,
): ReplicaFile {
  return new ReplicaFile({ directory, rollup: ROLLUP, provesFinal, cacheBytes, crypto, clock: systemClock });
}

/** Returns an executor that has seen all these rules contracts, which are more than it can keep in memory. */
export async function hostileRules(addresses: readonly string[], directory: string): Promise<RulesExecutor> {
  let codeAt = hostileCodeAt;
  const store = { code: async (_: unknown, address: string) => codeAt(address), keepCode: async () => undefined };
  const stored = new StoredRules(ROLLUP, { rollup: store }, { getCode: fail }, new CodeCache(directory));
  for (const address of addresses) await stored.rulesAt(address, MIN_CALL_GAS);
  codeAt = () => fail("the follower queried its database, which this benchmark does not measure");
  return new RulesBookExecutor(stored);
}

/** Returns the mean milliseconds that a follower takes to execute each batch and to apply it to its final state. */
async function meanTimes(
  file: ReplicaFile,
  deps: Omit<ReplicaDeps, "ledger">,
  batches: readonly HostileBatch[],
): Promise<readonly number[]> {
  const { journal, ledger, settled = fail("the final state is missing") } = file.open() ?? fail("the state is missing");
  const replica = new Replica({ ...deps, ledger }, journal);
  const totals = batches.map(() => 0);
  for (let round = 0; round <= ROUNDS; round++) {
    // The batches are never marked as final, so that each round can start from the same state.
    for (let number = replica.at.batch.number; number > 0n; number--) undoBatch(journal, number, settled);
    replica.rollBack(0n);
    for (const [i, posted] of batches.entries()) {
      const began = performance.now();
      const { kind } = await replica.apply(posted, { entries: posted.entries, movesHalt: NO_HALT });
      if (kind !== "applied") fail("a valid batch was found invalid");
      redoBatch(journal, posted.batch.number, settled);
      if (round > 0) totals[i] = (totals[i] as number) + performance.now() - began;
    }
    console.error(`followed round ${round + 1} of ${ROUNDS + 1}`);
  }
  return totals.map((total) => total / ROUNDS);
}

async function follow(directory: string): Promise<readonly number[]> {
  const workload = deserialize(readFileSync(join(directory, WORKLOAD_FILE))) as Workload;
  const { crypto, digests } = await makeAccounts(0, 1);
  const rules = await hostileRules(workload.rulesAddresses, directory);
  const recovery = SignatureWorkers.start(1);
  const file = openState(directory, crypto, workload.cacheBytes);
  try {
    return await meanTimes(file, { crypto, digests, rules, recovery }, workload.batches);
  } finally {
    await Promise.all([file.close(), recovery.close()]);
  }
}

if (require.main === module) void follow(process.argv[2] as string).then((times) => console.log(JSON.stringify(times)));
