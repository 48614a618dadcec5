import { fail } from "node:assert";
import { statSync } from "node:fs";
import { join } from "node:path";
import { getBytes, hexlify } from "ethers";
import { batchHash, type PostedSegment } from "../../../protocol/layer2/batch";
import { firstBatch } from "../../../relayer/layer2/contract/rollupCalls";
import { KnownSigners } from "../../../relayer/layer2/signatures/knownSigners";
import { systemClock } from "../../../runtime/systemClock";
import { ONLY } from "../../../services/indexer/entities";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { recordBatch } from "../../../services/indexer/layer2/batchRecorder";
import { IN_SEGMENT, contextOf, execute, makeAccounts, transferSegments } from "../layer2/transfers";

const ACCOUNTS = 5_000;
const SEGMENTS = 64;
/** The first batches store a leaf for nearly every account. That cost does not grow with the number of transfers. */
const BATCHES = { warmUp: 10, measured: 20 };
const RETENTION = { replayDays: 8, layer2Days: 30 };

/**
 * Indexes batches of transfers between random accounts into SQLite, and returns the growth of the database file per
 * transfer. It includes the data for replays.
 */
export async function bytesPerTransfer(folder: string): Promise<number> {
  const poster = await makeAccounts(ACCOUNTS, ACCOUNTS);
  const { ledger } = await makeAccounts(ACCOUNTS, ACCOUNTS);
  const { digests } = poster;
  const crypto = new KnownSigners(poster.crypto);
  const context = contextOf(crypto, digests);
  const nextBody = transferSegments(poster, crypto);
  const nextSegment = (): PostedSegment => {
    const body = nextBody();
    execute(poster.ledger, body, context);
    return { body, claimed: poster.ledger.state().hash };
  };
  const stateNow = () => {
    const { hash: _hash, ...state } = poster.ledger.state();
    return state;
  };
  const file = join(folder, "transfers.sqlite");
  const store = await IndexerStore.open({ sqlite: file }, "", fail);
  const readers = {
    crypto,
    view: { address: `0x${"c0".repeat(20)}` },
    domain: async () => ({ digests }),
    rules: { ofFollower: { execute: () => fail("a transfer asked for rules") } },
  };
  const blobProver = { prove: () => fail("no batch has blobs") };
  const deps = { store, readers, blobProver, clock: systemClock, config: RETENTION };
  const first = { ...firstBatch({ number: 1n, timestamp: context.time }), state: stateNow() };
  let at = { batch: first, hash: hexlify(batchHash(crypto, first)) };
  async function sizeAfter(batches: number): Promise<number> {
    for (let count = 0; count < batches; count++) {
      const segments = Array.from({ length: SEGMENTS }, nextSegment);
      const batch = { ...first, number: at.batch.number + 1n, parent: getBytes(at.hash), state: stateNow() };
      const posted = { batch, hash: hexlify(batchHash(crypto, batch)), segments };
      const inputs = { entries: [], movesHalt: context.movesHalt };
      await recordBatch(
        { ...deps, awaitGames: async () => undefined },
        { posted, inputs },
        { ledger, at },
        new AbortController().signal,
      );
      for (const { body } of segments) execute(ledger, body, context);
      ledger.state();
      at = posted;
    }
    if ((await store.entity("head", ONLY)) !== at.hash) fail("the indexer rejected a batch");
    await store.query("pragma wal_checkpoint(truncate)");
    return statSync(file).size;
  }
  try {
    const before = await sizeAfter(BATCHES.warmUp);
    return Math.round(((await sizeAfter(BATCHES.measured)) - before) / (BATCHES.measured * SEGMENTS * IN_SEGMENT));
  } finally {
    await store.close();
  }
}
