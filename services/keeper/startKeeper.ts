import { ChainAccess } from "../../relayer/app/chainAccess";
import { balanceCheck } from "../../relayer/app/checks/balanceCheck";
import { watchChecks } from "../../relayer/app/checks/watchChecks";
import { Store } from "../../relayer/store/store";
import { lockStore } from "../../relayer/store/storeLock";
import { within } from "../../runtime/async/abort";
import { FairQueue } from "../../runtime/async/fairQueue";
import { VisitorRpc } from "../../runtime/chain/endpoints/visitorRpc";
import { serviceFetch } from "../../runtime/http/fetchFor";
import { createHttpApi } from "../../runtime/http/httpApi";
import { CheckMetrics } from "../../runtime/metrics/checkMetrics";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import { SignerMetrics } from "../../runtime/metrics/signerMetrics";
import { readResponseText, siteRequest } from "../../runtime/http/httpRequest";
import { listen } from "../../runtime/http/listen";
import type { Closable, Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import type { Clock, TransactionCall } from "../../runtime/ports";
import { SignerMonitor } from "../../runtime/signers/signerMonitor";
import { SimpleTxManager } from "../../runtime/txManager/simpleTxManager";
import { systemClock as clock } from "../../runtime/systemClock";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { JOBS } from "./apps/jobs";
import type { KeeperConfig } from "./keeperConfig";
import { pruneTransactions } from "./pruneTransactions";
import { REVENUE_JOBS } from "./revenueJobs";
import { runRounds, type Worker } from "./runRounds";
import { checkableContracts } from "../../protocol/releases/codeMismatch";
import { screenFor } from "../../runtime/chain/contractCheck";

/** Address of the site's web server. It is trusted as a proxy, so that it can forward its visitors' IP addresses. */
const LOOPBACK = "127.0.0.1";
const INDEXER = { timeoutMs: 10_000, maxBytes: 1_000_000 } as const;

/** Starts the keeper, with the revenue jobs and those of the deployed applications, and serves `/health`. */
export async function startKeeper(config: KeeperConfig, log: Log): Promise<Started> {
  const closables: Closable[] = [];
  try {
    const deps = await openKeeper(config, log, clock, closables);
    const api = createHttpApi([LOOPBACK], log).get("/health", async () => ({ alive: true }));
    serveMetrics(api, deps.registry);
    const metrics = new CheckMetrics(deps.registry);
    const closing = new AbortController();
    const workers: Worker[] = [];
    for (const { contract, addRoutes, open } of [...REVENUE_JOBS, ...JOBS]) {
      const address = config.contracts[contract]?.address;
      if (address === undefined) continue;
      addRoutes?.(api, deps, address, closing.signal);
      if (open !== undefined) workers.push(await open(deps, address));
    }
    closables.unshift({
      name: "api",
      close: () => {
        closing.abort();
        return api.close();
      },
    });
    const { balances } = deps.store;
    const checks = [balanceCheck(new ChainAccess(config.chain), deps.txManager.address, { balances, clock })];
    const parts = [
      (signal: AbortSignal) => runRounds(workers, deps, signal),
      (signal: AbortSignal) => watchChecks(checks, { metrics, log, clock }, signal),
      (signal: AbortSignal) => deps.signerMonitor.run(signal),
      (signal: AbortSignal) => pruneTransactions(config.chain.chainId, deps, signal),
    ];
    return { address: await listen(api, config, "keeper.port"), parts, closables };
  } catch (error) {
    for (const { close } of closables) await close();
    throw error;
  }
}

/**
 * Loads the keeper's key, checks its contracts, opens its database and sets up its RPC access.
 * @param closables Receives the opened resources, in the order in which they must be closed.
 */
export async function openKeeper(config: KeeperConfig, log: Log, clock: Clock, closables: Closable[]) {
  const { chain, sqlite } = config;
  const warn = (message: string, context: object): void => log.warn(context, message);
  const metrics = new SignerMetrics();
  const signerMonitor = new SignerMonitor({ log, metrics, clock });
  const signer = await signerMonitor.open("sender", config.sender, { prompt: undefined, warn });
  const served = new Set([...REVENUE_JOBS, ...JOBS].map(({ contract }) => contract));
  const used = checkableContracts(config).filter(({ name }) => served.has(name));
  const screen = await screenFor(chain, used, log);
  const lock = lockStore({ sqlite });
  closables.unshift({ name: "store lock", close: async () => lock?.release() });
  const store = await Store.open({ sqlite });
  closables.unshift({ name: "store", close: () => store.close() });
  const nonces = new SimpleTxManager({
    chainId: chain.chainId,
    endpoints: chain.endpoints,
    timeoutMs: chain.requestTimeoutMs,
    screen,
    pollMs: chain.pollMs,
    signer,
    store: store.transactions,
    clock,
    fees: { minGasPrice: chain.minGasPrice, maxGasPrice: chain.maxGasPrice },
    observe: (event) => "alert" in event && log.error(event, "transaction needs the operator"),
  });
  // One transaction at a time, so that each change of the balance has one cause.
  const queue = new FairQueue();
  const txManager = {
    address: nonces.address,
    recover: nonces.recover.bind(nonces),
    prices: nonces.prices.bind(nonces),
    submit: (call: TransactionCall, signal: AbortSignal) => {
      const simulatedAt = clock.monotonic();
      return queue.run("", () => nonces.submit(call, signal, simulatedAt));
    },
  };
  const ask = async <Result>(path: string, signal: AbortSignal): Promise<Result> => {
    const url = new URL(`/api${path}`, config.indexer);
    return within(INDEXER.timeoutMs, signal, async (limited) => {
      const response = await siteRequest(url, limited);
      const text = await readResponseText(response, INDEXER.maxBytes);
      if (response.status !== 200) throw new Error(`The indexer returned HTTP status ${response.status}: ${text}`);
      return JSON.parse(text) as Result;
    });
  };
  const access = new ChainAccess(chain);
  const visitors = VisitorRpc.of("keeper", config.visitorRpc, clock);
  return {
    chainId: chain.chainId,
    ask,
    request: access.request.bind(access),
    visitors,
    sequencer: new SequencerApi(config.sequencer, serviceFetch),
    txManager,
    store,
    clock,
    log,
    signerMonitor,
    registry: metrics.registry,
  };
}
