import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fastify from "fastify";
import { HDNodeWallet, JsonRpcProvider, Mnemonic, TypedDataEncoder, getBytes } from "ethers";
import { TransactionDigests, encodeTransaction } from "../../protocol/ledger/transactions";
import { EndpointQuorum } from "../../relayer/chain/endpointQuorum";
import { NonceSender } from "../../relayer/chain/sender";
import { useFastKeccak } from "../../relayer/base/fastKeccak";
import { Ledger } from "../../protocol/ledger/ledger";
import { KzgThreads } from "../../relayer/rollup/kzgThreads";
import { SignatureWorkers } from "../../relayer/rollup/signatureWorkers";
import { createLedgerCrypto } from "../../relayer/rollup/ledgerCrypto";
import { firstBatch } from "../../relayer/rollup/rollupCalls";
import { RollupReaders } from "../../relayer/rollup/rollupReaders";
import { assembleSequencer } from "../../relayer/sequencer/runSequencer";
import type { SequencerEvent } from "../../relayer/sequencer/sequencerEvents";
import { Store } from "../../relayer/store/store";
import { systemClock } from "../../relayer/base/systemClock";
import { startBscNode } from "../../devnet/bscNode";
import { player } from "../../test/support/ledger";
import { Layer2, PARAMS, deployRollupFrom } from "../../test/support/rollup/rollup";
import { nativeSigner } from "./transfers";

const PHRASE = "test test test test test test test test test test test junk";
const PLAYERS = 32;
/** Enough for several of the blocks that take blobs. */
const EACH = 2_560;
/** Seconds between two blocks of BSC. */
const BLOCK_SECONDS = 0.45;
/** Concurrent connections, each with its own players. */
const CLIENTS = 8;
const IN_REQUEST = 128;
const GWEI = 10n ** 9n;
const CHAIN_ID = 31_337n;

/**
 * Measures transfers per second from the first HTTP request to the last batch mined: submitted, executed, logged,
 * acknowledged and posted, with clients and sequencer in one process. The chain has BSC's pace and rules: blobs come
 * into every fifth block only.
 */
export async function endToEnd(): Promise<Record<string, number>> {
  // As in a relayer's process.
  await useFastKeccak();
  return { endToEndTps: await transfersPerSecond("calldata"), endToEndBlobTps: await transfersPerSecond("blobs") };
}

async function transfersPerSecond(mode: "calldata" | "blobs"): Promise<number> {
  const chain = await startBscNode({ blockTime: BLOCK_SECONDS, chainId: Number(CHAIN_ID) });
  const { endpoint } = chain;
  const folder = mkdtempSync(join(tmpdir(), "end-to-end-"));
  const provider = new JsonRpcProvider(endpoint.url, Number(CHAIN_ID), {
    staticNetwork: true,
    pollingInterval: 50,
    batchMaxCount: 1,
    cacheTimeout: -1,
  });
  const store = await Store.open({ sqlite: join(folder, "store.sqlite") });
  const end = new AbortController();
  try {
    const seed = HDNodeWallet.fromMnemonic(Mnemonic.fromPhrase(PHRASE), "m/44'/60'/0'/0");
    const wallets = Array.from({ length: 5 }, (_, i) => seed.deriveChild(i).connect(provider));
    const fixture = await deployRollupFrom(wallets, PARAMS);
    const layer2 = new Layer2(fixture);
    for (let i = 0; i < PLAYERS; i++) await layer2.deposit(i, 10n ** 12n);

    const requests = await signedRequests(getBytes(TypedDataEncoder.hashDomain(fixture.domain)));
    const access = { chainId: CHAIN_ID, endpoints: [endpoint.url] };
    const reader = new EndpointQuorum({ ...access, quorum: 1, finality: "latest" });
    const signer = wallets[1] as HDNodeWallet;
    const fees = { maxGasPrice: 100n * GWEI, maxBlobGasPrice: 100n * GWEI };
    const sender = new NonceSender({
      ...access,
      signer,
      store: store.transactions,
      clock: systemClock,
      fees,
      pollMs: 20,
    });
    const recovery = SignatureWorkers.start(2);
    const failures: SequencerEvent[] = [];
    const sequencer = await assembleSequencer(
      {
        chainId: CHAIN_ID,
        rollup: (await fixture.rollup.getAddress()).toLowerCase(),
        pollMs: 20,
        config: { ...CONFIG, directory: join(folder, "log"), mode },
        ...{ reader, sender, store, blobProver: new KzgThreads(1), recovery },
        clock: systemClock,
        emit: (event) => void (event.kind === "failed" && failures.push(event)),
        runner: await emptyRunner(layer2, { reader, store }),
      },
      end.signal,
    );
    const app = fastify();
    sequencer.serve(app);
    await app.listen({ host: "127.0.0.1", port: 0 });
    const working = sequencer.work(end.signal);
    working.catch((error: unknown) => failures.push({ kind: "failed", part: "work", error, retryInMs: 0 }));
    try {
      const url = `http://127.0.0.1:${(app.server.address() as AddressInfo).port}/rollup/transactions`;
      const inTime = async (holds: () => boolean): Promise<void> => {
        while (!holds()) {
          if (failures.length > 0) throw new Error("the sequencer failed", { cause: failures[0] });
          await systemClock.sleep(5, end.signal);
        }
      };
      await inTime(() => sequencer.sequencer.state?.leaf(2 * PLAYERS) !== undefined);
      await inTime(() => sequencer.sequencer.progress.posted > 0n);
      await inTime(() => sequencer.sequencer.unposted === 0 && sequencer.sequencer.state?.engine.open === undefined);
      const began = performance.now();
      const last = Math.max(...(await Promise.all(requests.map((own) => submitAll(url, own)))));
      await inTime(() => sequencer.sequencer.progress.posted >= BigInt(last));
      const seconds = (performance.now() - began) / 1_000;
      return Math.round((PLAYERS * EACH) / seconds);
    } finally {
      end.abort();
      await working.catch(() => undefined);
      await app.close();
      await recovery.close();
    }
  } finally {
    end.abort();
    provider.destroy();
    await store.close();
    await chain.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

const CONFIG = {
  staking: undefined,
  batch: { transactions: 8_192, bytes: undefined, blobs: 6, entries: 512, ageMs: 300 },
  mempool: { transactions: 20_000, bytes: 8_388_608 },
  quotas: { free: 100_000, perStakedCos: 0, most: 100_000, burstSeconds: 10, sponsored: new Map<bigint, number>() },
  perAddress: 1_000_000,
  threads: 2,
  kzgThreads: 1,
  receipts: 100_000,
  mostUnposted: 1_000,
  checkpointBytes: 256_000_000,
  takeOver: false,
} as const;

/** Returns a runner for an empty chain, which has nothing to re-execute. */
async function emptyRunner(layer2: Layer2, sources: { readonly reader: EndpointQuorum; readonly store: Store }) {
  const crypto = await createLedgerCrypto();
  const { beginning, rollup } = layer2.fixture;
  const readers = new RollupReaders({
    ...{ ...sources, crypto, peers: () => [], startBlock: beginning.blockNumber },
    rollup: { chainId: CHAIN_ID, rollup: (await rollup.getAddress()).toLowerCase() },
  });
  const ledger = new Ledger(crypto);
  const at = { hash: "", batch: firstBatch({ number: beginning.blockNumber, timestamp: beginning.time }) };
  return { node: { isCurrent: true, replica: { at, ledger, batches: [] } }, batches: undefined, readers } as never;
}

/** Returns the request bodies per client: transfers of its players in the order of their nonces. */
async function signedRequests(separator: Uint8Array): Promise<readonly (readonly Uint8Array[])[]> {
  const digests = new TransactionDigests(await createLedgerCrypto(), separator);
  const { sign } = nativeSigner();
  const players = Array.from({ length: PLAYERS }, (_, number) => {
    const { address, key } = player(number);
    return { number, address, secret: getBytes(key.privateKey) };
  });
  return Array.from({ length: CLIENTS }, (_, client) => {
    const own = players.slice((client * PLAYERS) / CLIENTS, ((client + 1) * PLAYERS) / CLIENTS);
    const transactions = Array.from({ length: EACH }, (_, nonce) =>
      own.map(({ number, address: owner, secret }) => {
        const receiver = players[(number + 1) % PLAYERS] as (typeof players)[0];
        const to = 2 * receiver.number + 2;
        const transfer = { kind: "Transfer", from: 2 * number + 2, to, amount: BigInt(nonce + 1) } as const;
        const signerAccount = { holder: 2 * number + 1, owner, nonce: BigInt(nonce) };
        const digest = digests.digest(transfer, { receiver: receiver.address, asset: 0 }, signerAccount);
        return Buffer.concat([encodeTransaction(transfer), sign(secret, digest)]);
      }),
    ).flat();
    return Array.from({ length: Math.ceil(transactions.length / IN_REQUEST) }, (_, i) =>
      Uint8Array.from(Buffer.concat(transactions.slice(i * IN_REQUEST, (i + 1) * IN_REQUEST))),
    );
  });
}

interface Answer {
  readonly results: readonly { readonly batch?: string; readonly error?: string }[];
}

/** Submits all requests. @returns The number of the last batch with one of them. */
async function submitAll(url: string, bodies: readonly Uint8Array[]): Promise<number> {
  let last = 0;
  for (const body of bodies) {
    const headers = { "content-type": "application/octet-stream" };
    const response = await fetch(url, { method: "POST", headers, body: Buffer.from(body) });
    const { results } = (await response.json()) as Answer;
    for (const { batch, error } of results) {
      if (batch === undefined) throw new Error(`a transfer was refused: ${error}`);
      last = Math.max(last, Number(batch));
    }
  }
  return last;
}
