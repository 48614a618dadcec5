import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import type { Deployment } from "../../../deploy/deployment";
import type { FastifyInstance } from "fastify";
import { ethers } from "hardhat";
import { buildApi } from "../../../relayer/app/api";
import type { Sequencer } from "../../../relayer/layer2/sequencer/sequencer";
import { EndpointQuorum, type EndpointQuorumOptions } from "../../../runtime/chain/endpointQuorum";
import { SimpleTxManager } from "../../../runtime/txManager/simpleTxManager";
import { createLog } from "../../../runtime/log/log";
import { Metrics } from "../../../runtime/metrics/metrics";
import type { Clock } from "../../../runtime/ports";
import { KzgThreads } from "../../../relayer/layer2/kzg/kzgThreads";
import { SignatureWorkers } from "../../../relayer/layer2/signatures/signatureWorkers";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { nodeRoutes } from "../../../relayer/layer2/peers/nodeRoutes";
import { RollupRunner } from "../../../relayer/layer2/runFollower";
import { Router } from "../../../relayer/layer2/sequencer/api/router";
import { forwardRequests } from "../../../relayer/layer2/thread/forwardRequests";
import { assembleSequencer } from "../../../relayer/layer2/sequencer/runSequencer";
import { factsOf } from "../../../relayer/app/polling";
import { Store } from "../../../relayer/store/store";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { systemClock } from "../../../runtime/systemClock";
import { accountOf } from "../localAccounts";
import { until } from "../until";
import { parts } from "./deployment";
import { startInProcessEndpoint } from "../endpoints/inProcessEndpoint";
import { temporaryFolder } from "../temporaryFolder";

/** Index of the account that the deployment admits as sequencer. */
const SEQUENCER = 8;
const CHAIN_ID = 31_337n;
const POLL_MS = 100;
const GWEI = 10n ** 9n;

/** All sequencers share one thread, which is slow to start. */
let recovery: SignatureWorkers | undefined;

/** A sequencer in this process, for a deployment on Hardhat's chain, using the chain's clock. It has posted batch 1. */
export interface RunningLayer2 {
  readonly url: string;
  /** Advances the clocks of chain and sequencer. */
  passTime(seconds: bigint): Promise<void>;
  stop(): Promise<void>;
}

/**
 * @param reading Replaces options of the chain's reader.
 * @param data Where the sequencer stores its log and its database.
 * @param takeOver Confirms a takeover, which a restored log needs.
 */
export async function startLayer2(
  { rollup: contracts, gateway, cosStaking, deploymentFile }: Deployment,
  reading: Partial<EndpointQuorumOptions> = {},
  data = { log: join(temporaryFolder("layer2-"), "log"), store: { sqlite: ":memory:" } as StoreLocation },
  takeOver = false,
): Promise<RunningLayer2> {
  if (contracts === undefined) throw new Error("not the home chain");
  const { sequencer: account } = await parts();
  if ((await contracts.rollup.posterOf(account)).bond === 0n) {
    await contracts.rollup.connect(account).payBond({ value: await contracts.rollup.BOND() });
  }
  const endpoint = await startInProcessEndpoint();
  const store = await Store.open(data.store);
  const end = new AbortController();
  // Other tests may have advanced the chain's clock.
  let ahead = 1_000 * (await time.latest()) - Date.now();
  const clock: Clock = { ...systemClock, now: () => Date.now() + ahead };

  const chain = { chainId: CHAIN_ID, endpoints: [endpoint.url] };
  // All loops share one read of the final block per poll.
  const polling = {
    pollMs: POLL_MS,
    maxPeriodMs: POLL_MS,
    facts: () => factsOf({ rollup: deploymentFile.contracts.Rollup?.address }),
    clock,
  };
  const reader = new EndpointQuorum({ ...chain, quorum: 1, finality: "latest", polling, ...reading });
  const fees = { maxGasPrice: 100n * GWEI };
  const signer = accountOf(SEQUENCER);
  const txManager = new SimpleTxManager({ ...chain, signer, store: store.transactions, clock, fees, pollMs: POLL_MS });
  const rollup = (await contracts.rollup.getAddress()).toLowerCase();
  const startBlock = BigInt(deploymentFile.contracts.Rollup?.block ?? 0);
  recovery ??= SignatureWorkers.start(1);
  const shared = {
    startBlock,
    pollMs: POLL_MS,
    reader,
    store,
    clock,
    blobProver: new KzgThreads(1),
    emit: () => undefined,
    peers: () => [],
  };
  const target = { chainId: CHAIN_ID, rollup };
  const runner = new RollupRunner({
    ...shared,
    rollup: target,
    crypto: await createLedgerCrypto(),
    provesFinal: true,
    gateway: (await gateway.getAddress()).toLowerCase(),
  });
  const config = { ...configOf(data.log), takeOver, staking: (await cosStaking?.getAddress())?.toLowerCase() };
  const posting = { reserve: 0n, balance: () => ethers.provider.getBalance(txManager.address) };
  const forked = { endpoints: [], requestTimeoutMs: 1_000, forks: [] };
  const sequencer = await assembleSequencer(
    { ...shared, chainId: CHAIN_ID, chain: forked, account: posting, rollup, config, txManager, runner, recovery },
    end.signal,
  );
  const log = createLog({ operator: "layer 2", level: "silent" }, process.stdout);
  const readiness = () => Promise.resolve({ ready: true, reasons: [] });
  const nodeApi = (server: FastifyInstance): void => nodeRoutes(server, { rollup: target, store });
  const router = new Router(log);
  sequencer.routes(router);
  const sequencerApi = (server: FastifyInstance): void => forwardRequests(server, (request) => router.respond(request));
  const api = buildApi({ metrics: new Metrics(), readiness, log, routes: [nodeApi, sequencerApi] });
  await api.listen({ host: "127.0.0.1", port: 0 });
  const working = Promise.all([runner.run(end.signal), sequencer.work(end.signal)]);
  working.catch(() => undefined);
  const hasPosted = async (): Promise<boolean> => (await contracts.rollup.head()).number > 0n;
  await Promise.race([working, until("the first batch is posted", hasPosted, { minPause: POLL_MS })]);
  await until("the sequencer accepts transactions", () => isTaking(sequencer.sequencer));
  return {
    url: `http://127.0.0.1:${(api.server.address() as AddressInfo).port}`,
    async passTime(seconds) {
      // With several blocks per second, the chain's clock runs ahead of the real one.
      ahead = 1_000 * (await time.increase(seconds)) - Date.now();
    },
    async stop() {
      end.abort();
      await working.catch(() => undefined);
      await api.close();
      await store.close();
      await endpoint.stop();
    },
  };
}

function isTaking(sequencer: Pick<Sequencer, "health">): boolean {
  try {
    sequencer.health.requireTaking();
    return true;
  } catch {
    return false;
  }
}

const configOf = (directory: string) =>
  ({
    directory,
    mode: "calldata",
    batch: { transactions: 1_024, bytes: 120_000, blobs: 3, entries: 128, ageMs: 200 },
    mempool: { transactions: 1_000, bytes: 1_048_576 },
    quotas: { signerPercent: 2, ipPercent: 25, burstSeconds: 10, dailyGas: 1e10, sponsored: new Set<bigint>() },
    fastStakes: new Map([[0, 10n ** 16n]]),
    perClient: 10_000,
    seatSockets: 4_000,
    threads: 1,
    gasMarginPercent: 50,
    kzgThreads: 1,
    receipts: 1_000,
    maxUnposted: 100,
    checkpointBytes: 1_000_000,
  }) as const;
