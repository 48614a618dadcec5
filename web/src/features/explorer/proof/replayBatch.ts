import { TypedDataEncoder, keccak256 } from "ethers";
import { rollupDomain, type RollupTarget } from "../../../../../protocol/layer2/batches/certificate";
import { bytesToHex, hexToBytes, wordToHex } from "../../../../../protocol/hex";
import { batchSchema, replaySchema, type IndexedBatch, type Replay } from "../../../../../protocol/api/indexerApi";
import { mappingSlot } from "../../../../../protocol/crosschain/laneStorage";
import { same } from "../../../../../protocol/layer2/transition/authority";
import { DATA_MODE, batchHash, type Batch } from "../../../../../protocol/layer2/batch";
import { BatchReplay } from "../../../../../protocol/layer2/batches/batchReplay";
import type { LedgerCrypto } from "../../../../../protocol/layer2/crypto";
import { decodeL1QueueEntry, type L1QueueEntry } from "../../../../../protocol/layer2/transactions/l1QueueEntries";
import { NO_HALT, type Halt } from "../../../../../protocol/layer2/transition/gameClock";
import type { Witness } from "../../../../../protocol/layer2/ledger/ledger";
import { nextQueueHash } from "../../../../../protocol/layer2/batches/queueHash";
import { TransactionDigests } from "../../../../../protocol/layer2/transactions/transactions";
import { HALT_LOOKAHEAD_SECONDS, ROLLUP_SLOT } from "../../../../../protocol/layer2/rollupStorage";
import { recoverByNoble } from "../../../../../sdk/keys/nobleSignatures";
import { createKeccak256 } from "../../../../../sdk/rules/engine/keccak256";
import { RuleBook } from "../../../../../sdk/rules/ruleBook";
import { RulesBookExecutor } from "../../../../../sdk/rules/rulesExecutor";
import { decodeLeaf } from "../../../../../protocol/layer2/ledger/leaves";
import { postedSegments } from "./postedSegments";
import { Lie, check, parsed, verdictOf, type Prover, type Verdict } from "./proof";
import { withChains, type ProvenChain } from "./provenChain";
import { t } from "../../../ui/language";

/** The details on the explorer's batch page that are verified against the replayed batch. */
export type ShownBatch = Pick<IndexedBatch, "hash" | "number" | "execution">;

const shownSchema = batchSchema.pick({ hash: true, number: true, execution: true });

/** Reads one 32-byte slot of the rollup contract's storage, verified with a storage proof. */
type WordAt = (slot: string) => Promise<bigint>;

/**
 * Re-executes a batch in the browser and compares the result with every state that the batch claims. The server
 * supplies the inputs, which are verified against layer 1 storage proofs.
 */
export function replayBatch(prover: Prover, given: ShownBatch): Promise<Verdict> {
  return verdictOf(async () => {
    const { report, site } = prover;
    const { hash, ...shown } = parsed(shownSchema, given);
    const { hints, chains } = await withChains(prover, `/batches/${hash}/replay`, replaySchema, ({ anchor }) => [
      anchor,
    ]);
    const chain = chains[0] as ProvenChain;
    const isOwn = chain.chainId === site.chainId && hints.rollup === site.rollup.toLowerCase();
    check(isOwn, "subject", t("The server returned data for a different rollup."));
    const wordAt: WordAt = async (slot) => (await chain.storage(hints.rollup, [slot]))[0] as bigint;
    const crypto = await createCrypto();
    const batch = batchOf(hints.batch);
    const parent = batchOf(hints.parent);
    await proveStored(prover, { chain, crypto, wordAt }, { hash, batch, parent });
    const witness = {
      leaves: hints.leaves.map(({ index, bytes }) => ({ index, bytes: hexToBytes(bytes) })),
      siblings: hints.siblings.map(hexToBytes),
    };
    const leaves = new Map(witness.leaves.map(({ index, bytes }) => [index, bytes]));
    const replay = new BatchReplay(parent.state, (index) => leaves.get(index));
    firstInvalidSegment(replay, crypto, witness);
    const [entries, movesHalt] = await Promise.all([
      entriesOf(hints, parent, batch, wordAt),
      haltAt(batch.time, wordAt),
    ]);
    const rules = await rulesOf(chain, [...entries, ...[...leaves.values()].map(decodeLeaf)]);
    report({
      kind: "checked",
      text: t("Inputs: the state leaves ({size}), queue entries ({entries}), halts and game code match {name}.", {
        size: leaves.size,
        entries: entries.length,
        name: chain.name,
      }),
    });
    // Do this after all chain reads. Blobs are slow on a phone, and RPC nodes retain only recent state.
    const segments = postedSegments(prover, crypto, batch, hints);
    const context = contextOf(crypto, { chainId: BigInt(chain.chainId), rollup: hints.rollup }, batch, movesHalt);
    let count = 0;
    for (const [at, segment] of segments.entries()) {
      report({
        kind: "progress",
        text: t("Executing segment {at} of {segments}", { at: at + 1, segments: segments.length }),
      });
      const steps = replay.execute(segment, entries, context, () => count++);
      for (let step = steps.next(); step.done !== true;) step = steps.next(await rules.execute(step.value));
    }
    const segment = firstInvalidSegment(replay, crypto, witness);
    report({
      kind: "trusted",
      text: t(
        "Earlier batches were not executed here. The status, certifiers and transaction list on this page are reported by the server and not verified.",
      ),
    });
    if (segment !== undefined) return { kind: "false batch", segment, isProven: chain.isProven };
    checkShown(shown, batch, count);
    report({
      kind: "checked",
      text: t("Execution: the batch’s signed transactions ({count}) produce every state that it claims.", {
        count,
      }),
    });
    return { kind: chain.isProven ? "true" : "consistent" };
  });
}

async function proveStored(
  { report }: Prover,
  { chain, crypto, wordAt }: { readonly chain: ProvenChain; readonly crypto: LedgerCrypto; readonly wordAt: WordAt },
  { hash, batch, parent }: { readonly hash: string; readonly batch: Batch; readonly parent: Batch },
): Promise<void> {
  check(
    bytesToHex(batchHash(crypto, batch)) === hash && same(batchHash(crypto, parent), batch.parent),
    "batch",
    t("The server returned a different batch."),
  );
  const [head, stored] = await Promise.all([
    wordAt(wordToHex(ROLLUP_SLOT._head)),
    wordAt(mappingSlot(ROLLUP_SLOT._batchHashes, batch.number)),
  ]);
  check(
    batch.number <= BigInt.asUintN(40, head) && stored === BigInt(hash),
    "batch",
    t("This batch is not stored on {name}.", { name: chain.name }),
  );
  report({
    kind: "checked",
    text: t("Batch: it is stored on {name} as number {number}, with the states before and after it.", {
      name: chain.name,
      number: batch.number,
    }),
  });
}

function firstInvalidSegment(replay: BatchReplay, crypto: LedgerCrypto, witness: Witness): number | undefined {
  try {
    return replay.firstInvalidSegment(crypto, witness);
  } catch {
    throw new Lie("inputs", t("The leaves do not match the state before the batch."));
  }
}

async function createCrypto(): Promise<LedgerCrypto> {
  return {
    keccak256: await createKeccak256(),
    recover(digest, signature) {
      const signer = recoverByNoble(bytesToHex(digest), bytesToHex(signature));
      return signer === undefined ? undefined : hexToBytes(signer);
    },
  };
}

/**
 * Parses a batch from the server's JSON. The batch hash covers only the low 64 bits of each number, so values outside
 * that range are rejected.
 */
function batchOf({ state, mode, ...json }: Replay["batch"]): Batch {
  const u64 = (value: string | number): bigint => {
    check(BigInt.asUintN(64, BigInt(value)) === BigInt(value), "batch", t("A value in the batch is out of range."));
    return BigInt(value);
  };
  return {
    number: u64(json.number),
    parent: hexToBytes(json.parent),
    poster: hexToBytes(json.poster),
    data: hexToBytes(json.data),
    time: u64(json.time),
    queueTime: u64(json.queueTime),
    postedAt: u64(json.postedAt),
    blockNumber: u64(json.blockNumber),
    state: {
      root: hexToBytes(state.root),
      nextLeaf: Number(u64(state.nextLeaf)),
      queue: u64(state.queue),
      work: u64(state.work),
    },
    mode: mode === DATA_MODE.Blobs ? mode : DATA_MODE.Calldata,
    segments: Number(u64(json.segments)),
  };
}

async function entriesOf(hints: Replay, parent: Batch, batch: Batch, wordAt: WordAt): Promise<L1QueueEntry[]> {
  const hashAfter = async ({ state: { queue } }: Batch): Promise<string> =>
    `0x${wordToHex(queue === 0n ? 0n : await wordAt(mappingSlot(ROLLUP_SLOT._entries, queue - 1n))).slice(-54)}`;
  const entries = hints.entries.map(hexToBytes);
  const [before, after] = await Promise.all([hashAfter(parent), hashAfter(batch)]);
  check(
    entries.reduce(nextQueueHash, before) === after,
    "inputs",
    t("The deposits and forced transactions do not match the queue."),
  );
  return entries.map((entry) => decodeL1QueueEntry(entry) as L1QueueEntry);
}

/**
 * Returns the halt of game moves that applies to a batch with the given time. Mirrors `Rollup.movesHaltAt`, reading
 * from verified storage.
 */
async function haltAt(time: bigint, wordAt: WordAt): Promise<Halt> {
  const slot = wordToHex(ROLLUP_SLOT._halts);
  for (let count = await wordAt(slot); count > 0n; count--) {
    const word = await wordAt(wordToHex(BigInt(keccak256(slot)) + count - 1n));
    const part = (shift: bigint): bigint => BigInt.asUintN(64, word >> shift);
    if (part(0n) <= time + HALT_LOOKAHEAD_SECONDS) return { from: part(0n), to: part(64n), before: part(128n) };
  }
  return NO_HALT;
}

/**
 * Fetches and verifies the rules bytecode of every game in the inputs. This is done before execution, because execution
 * may take longer than RPC nodes retain a block's state.
 */
async function rulesOf(
  chain: ProvenChain,
  inputs: readonly (L1QueueEntry | ReturnType<typeof decodeLeaf>)[],
): Promise<RulesBookExecutor> {
  const codes = new Map<string, string>();
  for (const address of new Set(
    inputs.flatMap((input) => (input && "rules" in input ? [bytesToHex(input.rules)] : [])),
  )) {
    codes.set(address, await chain.code(address));
  }
  return new RulesBookExecutor(
    new RuleBook({ getCode: async (address) => codes.get(address.toLowerCase()) as string }),
  );
}

function checkShown(shown: Omit<ShownBatch, "hash">, batch: Batch, count: number): void {
  const { root, poster, transactions, segments, inBlobs, invalidSegment } = shown.execution ?? {};
  const found = [batch.number, bytesToHex(batch.state.root), bytesToHex(batch.poster), count, batch.segments];
  check(
    [shown.number, root, poster, transactions, segments].join() === found.join() &&
      inBlobs === (batch.mode === DATA_MODE.Blobs) &&
      invalidSegment === undefined,
    "batch",
    t("The batch is valid, but this page shows incorrect details for it."),
  );
}

function contextOf(crypto: LedgerCrypto, venue: RollupTarget, batch: Batch, movesHalt: Halt) {
  const digests = new TransactionDigests(crypto, hexToBytes(TypedDataEncoder.hashDomain(rollupDomain(venue))));
  return { time: batch.time, queueTime: batch.queueTime, queueTo: batch.state.queue, movesHalt, digests, crypto };
}
