import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { TypedDataEncoder, getBytes } from "ethers";
import { stringify } from "yaml";
import { TransactionDigests, encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { useFastKeccak } from "../../../runtime/fastKeccak";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { startBscNode } from "../../../devnet/bsc/bscNode";
import { freePort } from "../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../devnet/relayerProcess";
import { accountOf, accountsOn, providerAt } from "../../../test/support/localAccounts";
import { player } from "../../../test/support/layer2/ledger";
import { Layer2, PARAMS, deployRollupFrom, type RollupFixture } from "../../../test/support/layer2/rollup";
import { nativeSigner } from "./transfers";
import { writeRollupDeployment } from "../../../test/support/deploymentFile";

const PLAYERS = 32;
/** Transfers per player. There are enough to span several of the blocks that accept blobs. */
const EACH = 2_560;
/** Seconds between two blocks of BSC. */
const BLOCK_SECONDS = 0.45;
/** Concurrent connections, each with its own players. */
const CLIENTS = 8;
const IN_REQUEST = 128;
const CHAIN_ID = 31_337;
const POLL_MS = 100;
/** Maximum time to wait for a batch to be posted. */
const TIMEOUT_MS = 120_000;

/** Rates that never bind, because this benchmark measures the relayer and not the batch rate limit. */
const UNLIMITED = { ...PARAMS, rates: { ...PARAMS.rates, gasPerMicro: 1_000n } };

type Mode = "calldata" | "blobs";

/**
 * Measures transfers per second, from the first HTTP request until the last batch is mined. A relayer process receives,
 * executes, logs, acknowledges and posts the transfers, and also re-executes its own batches. The clients and the chain
 * run on the same machine. The chain has BSC's block time and rules, so only every fifth block accepts blobs.
 */
export async function endToEnd(): Promise<Record<string, number>> {
  // The RPC endpoint that simulates BSC runs in this process and hashes every batch, so it needs the fast Keccak.
  await useFastKeccak();
  return { endToEndTps: await transfersPerSecond("calldata"), endToEndBlobTps: await transfersPerSecond("blobs") };
}

async function transfersPerSecond(mode: Mode): Promise<number> {
  const chain = await startBscNode({ blockTime: BLOCK_SECONDS, chainId: CHAIN_ID });
  const directory = mkdtempSync(join(tmpdir(), "end-to-end-"));
  const provider = providerAt(chain.endpoint.url);
  let sequencer: RelayerProcess | undefined;
  try {
    const fixture = await deployRollupFrom(accountsOn(provider, 5), UNLIMITED);
    const layer2 = new Layer2(fixture);
    for (let i = 0; i < PLAYERS; i++) await layer2.deposit(i, 10n ** 12n);
    const requests = await signedRequests(getBytes(TypedDataEncoder.hashDomain(fixture.domain)));
    const port = await freePort();
    const url = `http://127.0.0.1:${port}`;
    const yaml = await configOf(fixture, chain.endpoint.url, port, mode);
    sequencer = await startRelayerProcess(yaml, { name: "sequencer", url, directory });
    await untilStatus(url, ({ pending, posted }) => pending.nextLeaf > 2 * PLAYERS && +pending.batch === +posted + 1);
    await untilStatus(url, ({ pending, posted }) => pending.time === undefined && +pending.batch === +posted + 1);

    const began = performance.now();
    const last = Math.max(...(await Promise.all(requests.map((own) => submitAll(`${url}/rollup/transactions`, own)))));
    await untilStatus(url, ({ posted }) => Number(posted) >= last);
    return Math.round((PLAYERS * EACH) / ((performance.now() - began) / 1_000));
  } finally {
    await sequencer?.stop();
    provider.destroy();
    await chain.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Builds a sequencer configuration whose quotas are high enough not to limit the benchmark's clients. */
async function configOf(fixture: RollupFixture, endpoint: string, port: number, mode: Mode): Promise<string> {
  const deployment = await writeRollupDeployment(fixture);
  const prices = { maxGasPriceGwei: 100, maxBlobGasPriceGwei: 100 };
  const chain = { deployment, rpcUrls: [endpoint], finality: "latest", pollMs: POLL_MS, ...prices };
  const sequencer = {
    // The benchmark has launched the rollup with the same key.
    directory: "log",
    mode,
    perClient: 1_000_000,
    takeOver: true,
    batch: { transactions: 8_192, blobs: 6, ageMs: 300 },
    quotas: { signerPercent: 1_000, ipPercent: 1_000, dailyGas: Number.MAX_SAFE_INTEGER },
  };
  return stringify({
    operator: "sequencer",
    roles: { sequencer: true },
    send: true,
    chains: [{ name: "here", ...chain }],
    rollup: { sequencer },
    sender: { privateKey: accountOf(1).privateKey },
    store: { sqlite: "relayer.sqlite" },
    api: { host: "127.0.0.1", port },
  });
}

/** The part of `GET /rollup` that is used here. */
interface Status {
  readonly pending: { readonly batch: string; readonly nextLeaf: number; readonly time?: string };
  readonly posted: string;
}

async function untilStatus(url: string, holds: (status: Status) => boolean): Promise<void> {
  for (const end = performance.now() + TIMEOUT_MS; performance.now() < end; await delay(POLL_MS)) {
    const response = await fetch(`${url}/rollup`);
    const status = (await response.json()) as Status;
    if (response.ok && holds(status)) return;
  }
  throw new Error(`the sequencer did not post its batches within ${TIMEOUT_MS} ms. Check ${url}/rollup for its status`);
}

/**
 * Returns the request bodies for each client. They contain the signed transfers of that client's players, in nonce
 * order.
 */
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

interface ApiResponse {
  readonly results: readonly { readonly batch?: string; readonly error?: string }[];
}

/**
 * Submits all requests, one after the other.
 * @returns The number of the last batch that contains one of the transfers.
 */
async function submitAll(url: string, bodies: readonly Uint8Array[]): Promise<number> {
  let last = 0;
  for (const body of bodies) {
    const headers = { "content-type": "application/octet-stream" };
    const response = await fetch(url, { method: "POST", headers, body: Buffer.from(body) });
    const { results } = (await response.json()) as ApiResponse;
    for (const { batch, error } of results) {
      if (batch === undefined) throw new Error(`the sequencer rejected a transfer: ${error}`);
      last = Math.max(last, Number(batch));
    }
  }
  return last;
}
