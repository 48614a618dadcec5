import { fail } from "node:assert";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { percentile } from "../../../devnet/traffic/observer";
import { MIN_CALL_GAS } from "../../../protocol/game/gameCall";
import { METER, SEGMENT_METER } from "../../../protocol/layer2/batches/meter";
import { NO_HALT } from "../../../protocol/layer2/transition/gameClock";
import { CodeCache } from "../../../relayer/layer2/follower/codeCache";
import { StoredRules } from "../../../relayer/layer2/follower/storedRules";
import type { KnownBatch } from "../../../relayer/layer2/replica/knownBatch";
import { Replica, type PostedBatch } from "../../../relayer/layer2/replica/replica";
import { ReplicaFile, SHARE_OF_SAVING } from "../../../relayer/layer2/replica/replicaFile";
import { RecoveryThread } from "../../../relayer/layer2/signatures/recoveryThread";
import { systemClock } from "../../../runtime/systemClock";
import { RulesBookExecutor, type RulesExecutor } from "../../../sdk/rules/rulesExecutor";
import { TRANSACTION_KINDS, fill } from "../../../test/support/layer2/heaviestSegments";
import { HostilePoster, hostileCodeAt } from "./hostileBatches";
import { makeAccounts, openAccounts } from "./transfers";

const ACCOUNTS = 1_000_000;
const SEGMENTS_IN_BATCH = 128;
/** The number of batches of each transaction type. The first is discarded as a warm-up. */
const ROUNDS = 4;
/** Validators must size their cache to hold the whole state. */
const CACHE_BYTES = 4e9;
const ROLLUP = { chainId: 56n, rollup: `0x${"c0".repeat(20)}` };

/** Returns an executor that has seen all these rules contracts, which are more than it can keep in memory. */
async function rulesWith(addresses: readonly string[], directory: string): Promise<RulesExecutor> {
  let codeAt = hostileCodeAt;
  const store = { code: async (_: unknown, address: string) => codeAt(address), keepCode: async () => undefined };
  const stored = new StoredRules(ROLLUP, { rollup: store }, { getCode: fail }, new CodeCache(directory));
  for (const address of addresses) await stored.rulesAt(address, MIN_CALL_GAS);
  codeAt = () => fail("the follower queried its database, which this benchmark does not measure");
  return new RulesBookExecutor(stored);
}

/** Returns the milliseconds that a follower takes to execute each batch and to apply it to its final state. */
async function timesOf(replica: Replica, batches: readonly PostedBatch[]): Promise<readonly number[]> {
  const times: number[] = [];
  for (const posted of batches) {
    const began = performance.now();
    const { kind } = await replica.apply(posted, { entries: [], movesHalt: NO_HALT });
    if (kind !== "applied") fail("a valid batch was found invalid");
    replica.finalize(posted.batch.number);
    times.push(performance.now() - began);
  }
  return times;
}

/** Returns the milliseconds for each batch. The batches cycle through the transaction types. */
async function measure(directory: string): Promise<readonly number[]> {
  const accounts = await makeAccounts(ACCOUNTS, 1);
  const { crypto, digests, owners } = accounts;
  const poster = new HostilePoster(accounts);
  const bodies = Array.from({ length: ROUNDS }, () => TRANSACTION_KINDS)
    .flat()
    .map((kind) => Array.from({ length: SEGMENTS_IN_BATCH }, () => poster.body(kind)));
  const first: KnownBatch = poster.begin(accounts.ledger);
  const rules = await rulesWith(poster.rulesAddresses, directory);
  const batches: PostedBatch[] = [];
  for (const each of bodies) batches.push(await poster.post(batches.at(-1) ?? first, each, rules));

  const options = { directory, rollup: ROLLUP, provesFinal: true, cacheBytes: CACHE_BYTES, crypto, clock: systemClock };
  const [file, recovery] = [new ReplicaFile(options), new RecoveryThread(crypto)];
  try {
    const ledgers = file.clear();
    for (const ledger of Object.values(ledgers)) {
      openAccounts(ledger, owners, ACCOUNTS);
      poster.begin(ledger);
    }
    return await timesOf(new Replica({ ...ledgers, crypto, digests, rules, recovery }, file.begin(first)), batches);
  } finally {
    await Promise.all([recovery.close(), file.close()]);
  }
}

/**
 * Measures a follower's time for the slowest segment of each transaction type, in milliseconds. The follower has a
 * million accounts and also maintains the final state, as a validator does by default.
 *
 * Each time is scaled up to a segment that uses its whole meter, so the largest one also bounds every mix of types. It
 * includes the largest share of time that a follower spends on saving its state.
 */
export async function worstSegments(): Promise<Record<string, unknown>> {
  const directory = mkdtempSync(join(tmpdir(), "worst-segments-"));
  const times = await measure(directory).finally(() => rmSync(directory, { recursive: true, force: true }));
  const { length } = TRANSACTION_KINDS;
  const byKind = TRANSACTION_KINDS.map((kind, place) => {
    const own = times.filter((_, batch) => batch >= length && batch % length === place);
    const scale = (SEGMENT_METER / (fill(kind).length * METER[kind])) * (1 + 1 / SHARE_OF_SAVING);
    return [kind, Number(((scale * percentile(own, 50)) / SEGMENTS_IN_BATCH).toPrecision(3))] as const;
  });
  return { worstSegmentMs: Object.fromEntries(byKind), followerSegmentMs: Math.max(...byKind.map(([, ms]) => ms)) };
}
