import { zeroPadBytes } from "ethers";
import { startAnvil } from "../../../devnet/nodes/nodes";
import { encodeSegments } from "../../../protocol/layer2/batch";
import { encodeBlobs } from "../../../protocol/layer2/batches/blobs";
import { systemClock } from "../../../runtime/systemClock";
import { EndpointQuorum } from "../../../runtime/chain/endpointQuorum";
import { createKzg } from "../../../relayer/layer2/kzg/kzg";
import { KzgThreads } from "../../../relayer/layer2/kzg/kzgThreads";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { RollupRunner } from "../../../relayer/layer2/runFollower";
import { Store } from "../../../relayer/store/store";
import { mined } from "../../../sdk/chain/mined";
import { Layer2, PARAMS, deployRollupFrom, type RollupFixture } from "../../../test/support/layer2/rollup";
import { segmentOf } from "../../../test/support/layer2/ledger";
import { followerShares } from "../../../deploy/parameters/followerShare";
import { WORK_RATES } from "../../../protocol/layer2/batches/batchRateLimiter";
import { accountsOn, providerAt } from "../../../test/support/localAccounts";

const CHAIN_ID = 31_337;
const BATCHES = 100;
const BLOBS = 200;
/** Nearly the 128 KB that BSC accepts in one transaction. */
const CALLDATA_BYTES = 130_000;

/** Measures a follower's fixed processing time per batch and per blob, excluding the time for their segments. */
export async function followerParts(): Promise<Record<string, number>> {
  return { followerBatchMs: await batchMs(), followerBlobMs: blobMs() };
}

/** Posts a batch with one empty segment. Its calldata is padded, which the rate limit does not charge for. */
async function postPadded(layer2: Layer2, { rollup, sequencer }: RollupFixture): Promise<void> {
  const draft = await layer2.draft([segmentOf(0)]);
  const call = await rollup.postBatch.populateTransaction(layer2.claimOf(draft), encodeSegments(draft.segments));
  const transaction = await sequencer.sendTransaction({ to: call.to, data: zeroPadBytes(call.data, CALLDATA_BYTES) });
  const receipt = await mined(transaction);
  await layer2.recordBatch(draft, sequencer, receipt.blockNumber);
}

/**
 * Measures the milliseconds per batch to read and execute batches with one empty segment and the most calldata each, from
 * a chain that runs in a separate process.
 */
async function batchMs(): Promise<number> {
  const node = await startAnvil({ chainId: CHAIN_ID });
  const provider = providerAt(node.url);
  const store = await Store.open({ sqlite: ":memory:" });
  const blobProver = new KzgThreads(1);
  const ended = new AbortController();
  try {
    const fixture = await deployRollupFrom(accountsOn(provider, 5), PARAMS);
    const layer2 = new Layer2(fixture);
    for (let i = 0; i < BATCHES; i++) await postPadded(layer2, fixture);
    await node.rpc("anvil_mine", ["0x2"]);
    const runner = new RollupRunner({
      rollup: { chainId: BigInt(CHAIN_ID), rollup: (await fixture.rollup.getAddress()).toLowerCase() },
      gateway: await fixture.gateway.getAddress(),
      startBlock: fixture.beginning.blockNumber,
      pollMs: 1,
      reader: new EndpointQuorum({ chainId: BigInt(CHAIN_ID), endpoints: [node.url], quorum: 1, finality: "latest" }),
      store,
      blobProver,
      clock: systemClock,
      peers: () => [],
      crypto: await createLedgerCrypto(),
      emit: (event) => {
        if (event.kind === "failed") throw new Error("the follower failed", { cause: event.error });
      },
    });
    const began = performance.now();
    const running = runner.run(ended.signal);
    while (runner.node?.isCurrent !== true) await systemClock.sleep(1, ended.signal);
    const took = performance.now() - began;
    ended.abort();
    await running;
    return Number((took / BATCHES).toPrecision(3));
  } finally {
    ended.abort();
    provider.destroy();
    await Promise.all([store.close(), blobProver.close(), node.stop()]);
  }
}

/**
 * Measures the mean milliseconds to verify a blob against its KZG proof.
 */
function blobMs(): number {
  const kzg = createKzg();
  const [blob] = encodeBlobs([{ body: new Uint8Array(1_500).fill(7), claimed: new Uint8Array(32) }]) as [Uint8Array];
  const commitment = kzg.blobToKzgCommitment(blob);
  const proof = kzg.computeBlobKzgProof(blob, commitment);
  // The first verification is a warm-up.
  const [, ...times] = Array.from({ length: 1 + BLOBS }, () => {
    const began = performance.now();
    if (!kzg.verifyBlobKzgProof(blob, commitment, proof)) throw new Error("a true proof was refused");
    return performance.now() - began;
  });
  return Number((times.reduce((sum, ms) => sum + ms) / BLOBS).toPrecision(3));
}

/**
 * Returns the rounded fraction of a follower's time that each kind of work takes at the rate limit.
 * Returns undefined until all parts have been measured.
 */
export function sharesOf(results: unknown): Readonly<Record<string, number>> | undefined {
  const shares = followerShares(WORK_RATES, results);
  if (shares === undefined) return undefined;
  return Object.fromEntries(Object.entries(shares).map(([part, share]) => [part, Number(share.toPrecision(2))]));
}
