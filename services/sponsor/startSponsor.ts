import { formatEther } from "ethers";
import { buildApi } from "../../relayer/app/api";
import { startMonitor } from "../../relayer/app/monitor";
import { openContext } from "../../relayer/app/openContext";
import { chainOf, type RollupConfig } from "../../relayer/config/config";
import { rollupObserver } from "../../relayer/layer2/follower/observeFollower";
import { NodePeer } from "../../relayer/layer2/peers/nodePeer";
import { ReplicaFile } from "../../relayer/layer2/replica/replicaFile";
import { KzgThreads } from "../../relayer/layer2/kzg/kzgThreads";
import { RollupRunner } from "../../relayer/layer2/runFollower";
import { createLedgerCrypto } from "../../relayer/layer2/signatures/ledgerCrypto";
import { SignatureWorkers } from "../../relayer/layer2/signatures/signatureWorkers";
import { warnOfSlowRecovery } from "../../relayer/layer2/speed/slowRecoveryWarning";
import type { Context, Reader, Role } from "../../relayer/role/role";
import { repeat } from "../../runtime/async/loop";
import { VisitorRpc } from "../../runtime/chain/endpoints/visitorRpc";
import { documentLink } from "../../runtime/hints";
import { serviceFetch } from "../../runtime/http/fetchFor";
import { listen } from "../../runtime/http/listen";
import type { Closable, Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { observeFailure } from "../../runtime/log/observeFailure";
import type { Key } from "../../runtime/signers/openKey";
import type { LeasedTxManager } from "../../runtime/txManager/leasedTxManager";
import { whileSending } from "../../runtime/txManager/whileSending";
import { walletSigner } from "../../sdk/layer2/l2Signer";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { Budget, PURPOSES } from "./budget";
import { Withdrawals } from "./withdrawals";
import { Forces } from "./forces";
import { FreeNames } from "./freeNames";
import { Onboarding } from "./onboarding";
import { postedLeaf } from "./postedLeaf";
import { Quests } from "./quests";
import { SponsorAccount } from "./sponsorAccount";
import type { SponsorConfig } from "./sponsorConfig";
import type { SponsorDeps } from "./sponsorDeps";
import { sponsorRoutes } from "./sponsorRoutes";
import { openTables } from "./sponsorTables";
import { startPruning } from "../../relayer/app/pruning";
import { snapshotFilesOf } from "../../relayer/layer2/follower/snapshots/snapshotFiles";
import { requireSameRollup } from "./sponsorData";

const MAX_BACKOFF_MS = 10_000;
/** Interval at which the metrics for budgets and withdrawals are updated. */
const COUNT_MS = 15_000;
/** The contracts that the sponsor calls, in addition to those that it follows as a challenger. */
const CONTRACTS = ["RollupVault", "GameQuests", "Names"];

/** Starts the sponsor, and serves its routes together with `/health`, `/ready` and `/metrics`. */
export async function startSponsor(config: SponsorConfig, log: Log): Promise<Started> {
  const closables: Closable[] = [];
  try {
    const context = await openContext(config.relayer, log, undefined, closables, CONTRACTS);
    const role = await sponsorRole(config, context, closables);
    const monitor = startMonitor(context, [role]);
    const { api: settings } = config.relayer;
    const api = buildApi({ ...context, ...settings, readiness: monitor.readiness, routes: [role.routes] });
    closables.unshift({ name: "api", close: () => api.close() });
    const address = await listen(api, settings, "sponsor.port");
    const parts = [monitor, ...context.txManagers.values(), role, startPruning(context)].map((part) =>
      part.run.bind(part),
    );
    return { address, parts, closables };
  } catch (error) {
    for (const { close } of closables) await close();
    throw error;
  }
}

async function sponsorRole(config: SponsorConfig, context: Context, closables: Closable[]) {
  const { store, clock, log } = context;
  const { chainId, address: rollup, pollMs } = config.relayer.rollup as RollupConfig;
  const reader = context.readers.get(chainId) as Reader;
  const txManager = context.txManagers.get(chainId) as LeasedTxManager;
  await requireSameRollup(store.engine, { chainId, rollup });
  const runner = await openFollower(context, reader, txManager, closables);
  const db = await openTables(store.engine);
  const visitors = VisitorRpc.of("sponsor", config.visitorRpc, clock);
  const sending = { rollup: { chainId, rollup }, reader, txManager, store, clock, visitors };
  const deps: SponsorDeps = {
    config,
    rollup,
    db,
    runner,
    reader,
    clock,
    log,
    budget: new Budget(db, config, clock),
    account: new SponsorAccount(chainOf(config.relayer, chainId), sending),
    sequencer: new SequencerApi(config.sequencer, serviceFetch),
  };
  txManager.duties.probeFollower(async () => runner.node?.at?.block.number);
  txManager.duties.probe("sequencer", () => deps.sequencer.info());
  const onboarding = new Onboarding(deps, await walletSigner(context.senderKey as Key, { chainId, rollup }), chainId);
  const duties = {
    onboarding,
    exits: new Withdrawals(deps),
    forces: new Forces(deps),
    quests: new Quests(deps),
    names: new FreeNames(deps),
  };
  let ending = new AbortController().signal;
  const run = async (signal: AbortSignal): Promise<void> => {
    ending = signal;
    const blockMs = Math.min(pollMs, chainOf(config.relayer, chainId).pollMs);
    const setupMs = (): number => (onboarding.isSettingUp ? blockMs : pollMs);
    const loop = (part: string, everyMs: () => number, step: () => Promise<unknown>): Promise<void> =>
      repeat(
        () => step().then(() => clock.sleep(everyMs(), signal)),
        {
          clock,
          backoffMs: Math.min(pollMs, everyMs()),
          maxBackoffMs: MAX_BACKOFF_MS,
          onError: (error) => observeFailure(context, `sponsor ${part}`, { kind: "failed", error }),
        },
        signal,
      );
    await Promise.all([
      runner.run(signal),
      loop("purse", setupMs, () => onboarding.watch()),
      loop(
        "metrics",
        () => COUNT_MS,
        () => count(deps, context),
      ),
      ...Object.entries({ ...duties, reorgs: deps.account }).map(([part, duty]) =>
        loop(part, duty === onboarding ? setupMs : () => pollMs, () =>
          whileSending(txManager, `sponsor ${part}`, (term) => duty.step(term), signal),
        ),
      ),
    ]);
  };
  return {
    name: "sponsor",
    run,
    routes: (api) => sponsorRoutes(api, { ...duties, leaf: (index, signal) => postedLeaf(deps, index, signal) }, clock),
    check: () => check(deps, runner, onboarding, ending),
  } satisfies Role;
}

/**
 * Creates a layer 2 follower that submits fraud proofs for invalid batches. It never freezes the rollup, which is left
 * to operators who have no interest in this site.
 */
async function openFollower(context: Context, reader: Reader, txManager: LeasedTxManager, closables: Closable[]) {
  const { config, clock, store, peers, log } = context;
  warnOfSlowRecovery(log);
  const { chainId, address, directory, startBlock, pollMs, cacheMegabytes } = config.rollup as RollupConfig;
  const rollup = { chainId, rollup: address };
  const crypto = await createLedgerCrypto();
  const snapshots = snapshotFilesOf(config.rollup as RollupConfig);
  const cacheBytes = cacheMegabytes * 1_000_000;
  const storage = new ReplicaFile({ directory, rollup, clock, crypto, cacheBytes, provesFinal: true });
  const blobProver = new KzgThreads(1);
  const recovery = new SignatureWorkers(1);
  closables.unshift(
    { name: "signatures", close: () => recovery.close() },
    { name: "blobs", close: () => blobProver.close() },
    { name: "state", close: () => storage.close() },
  );
  return new RollupRunner({
    rollup,
    startBlock,
    pollMs,
    clock,
    crypto,
    reader,
    store,
    storage,
    directory,
    blobProver,
    recovery,
    ...(snapshots && { snapshots }),
    gateway: chainOf(config, chainId).gateway,
    peersListed: (signal) => peers.listed(signal),
    emit: rollupObserver({ ...context, chainId }),
    peers: peers.madeBy((publicUrl, request) => new NodePeer(publicUrl, request)),
    challenger: { txManager, payout: txManager.address, freezes: false },
  });
}

/** Readiness check. Throws an error with the first reason why the sponsor cannot serve requests. */
async function check({ account }: SponsorDeps, { node }: RollupRunner, onboarding: Onboarding, signal: AbortSignal) {
  if (node?.at === undefined) throw new Error("the sponsor has not synced layer 2 yet");
  if (node.at.head.frozen) {
    throw new Error(
      "the sponsor cannot serve requests, because the rollup is frozen " +
        `(see RollupFrozen in ${documentLink("ops/prometheus/alerts.yml")})`,
    );
  }
  if (node.fraud !== undefined) {
    throw new Error(
      "the sponsor cannot serve requests, because a posted batch is invalid " +
        `(see InvalidBatch in ${documentLink("ops/prometheus/alerts.yml")})`,
    );
  }
  const spare = await account.spare(signal);
  if (spare < 0n) {
    throw new Error(`the sponsor's balance is too low: send ${account.address} more than ${formatEther(-spare)} BNB`);
  }
  onboarding.check();
}

async function count({ db, budget }: SponsorDeps, { metrics }: Context): Promise<void> {
  for (const purpose of PURPOSES) {
    const ratio = Number(await budget.left(purpose)) / Number(budget.limit(purpose));
    metrics.sponsorLeft.set({ purpose }, ratio > 0 ? ratio : 0);
  }
  const counted = db.selectFrom("sponsor_exits").select((each) => each.fn.countAll<bigint>().as("rows"));
  for (const state of ["offered", "expired", "claim"] as const) {
    const { rows } = await counted.where("state", "=", state).executeTakeFirstOrThrow();
    metrics.sponsorWithdrawals.set({ state }, Number(rows));
  }
}
