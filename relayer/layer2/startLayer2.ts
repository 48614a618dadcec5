import { TimedOut, within } from "../../runtime/async/abort";
import { chainOf, followsRollup, type RollupConfig } from "../config/config";
import { RelayerError } from "../../runtime/errors";
import { HttpError } from "../../runtime/http/httpError";
import { tokensFrom } from "../../runtime/http/tokens";
import type { LeasedTxManager } from "../../runtime/txManager/leasedTxManager";
import type { SenderDuties } from "../../runtime/txManager/senderDuties";
import type { Context, Role } from "../role/role";
import type { RollupProgress } from "./follower/nodeMessages";
import { nodeRoutes } from "./peers/nodeRoutes";
import { OutageMonitor, TIMEOUT_STATUS_PATH } from "./probe/outageMonitor";
import { newProbeKey, ping } from "./probe/ping";
import { ROLE_STATUS_PATH, RoleMonitor } from "./probe/roleMonitor";
import type { SenderState } from "./sequencer/duties";
import { warnOfSlowRecovery } from "./speed/slowRecoveryWarning";
import { snapshotFilesOf } from "./follower/snapshots/snapshotFiles";
import type { SocketServer } from "../../runtime/http/socketServer";
import { forwardClients } from "./thread/forwardClients";
import { Layer2Thread } from "./thread/layer2Thread";
import { mainCalls } from "./thread/mainCalls";
import type { Layer2Settings, MainCalls } from "./thread/threadCalls";

const NAME = "layer 2";
/** How long a sequencer waits for an unreachable chain at startup. */
const START_MS = 600_000;
/** How long a status route waits for the L2 thread, which normally yields every few milliseconds. */
const RESPONSE_TIMEOUT_MS = 3_000;
const NEVER = new AbortController().signal;

/**
 * Starts the certifier, challenger and sequencer roles in a dedicated L2 thread. The routes for peers are served by the
 * main thread, even in a process that has none of these roles.
 */
export async function startLayer2(context: Context, rollup: RollupConfig): Promise<Role> {
  const { config, store } = context;
  const { chainId, address } = rollup;
  const snapshots = snapshotFilesOf(rollup);
  const served = { rollup: { chainId, rollup: address }, store, ...(snapshots && { snapshots }) };
  if (!followsRollup(config)) return { name: NAME, routes: (api) => nodeRoutes(api, served), run: async () => {} };

  warnOfSlowRecovery(context.log);
  const { roles, api, peers } = config;
  const signers = context.signers.map((key) => key.address);
  const accounts = { signers, sender: context.txManagers.get(chainId)?.address };
  const settings = { roles, api, peers, rollup, chain: chainOf(config, chainId), ...accounts, probeKey: newProbeKey() };
  let sockets: SocketServer | undefined;
  const isSequencer = rollup.sequencer !== undefined && accounts.sender !== undefined;
  const role = isSequencer ? new RoleMonitor(context, () => sockets?.disconnect()) : undefined;
  const sharedRole = rollup.sequencer?.postgres === undefined ? undefined : role;
  // If a standby held the posting account's lease, the leader would acknowledge transactions that it cannot post.
  if (sharedRole !== undefined) context.txManagers.get(chainId)?.holdOnlyWhile(() => sharedRole.maySend);
  const observed = mainCalls(context, rollup);
  const calls: MainCalls = {
    ...observed,
    sequencerEvent: (event, error) => {
      observed.sequencerEvent(event, error);
      role?.observe(event);
    },
    sendToSockets: (clients, text) => sockets?.send(clients, text),
  };
  const senderDuties = context.txManagers.get(chainId)?.duties;
  const thread = new Layer2Thread(settings, calls, context, () => {
    senderDuties?.forgetWork();
    role?.reset();
    sockets?.disconnect();
  });
  await within(START_MS, NEVER, (signal) => thread.open(signal)).catch((error: unknown) => {
    if (!(error instanceof TimedOut)) throw error;
    const message =
      `Chain ${settings.chain.name} has not responded for ten minutes. Run \`relayer doctor\` to check its RPC ` +
      `endpoints.`;
    throw new RelayerError("ENDPOINT_UNAVAILABLE", message, { cause: error });
  });
  senderDuties?.probeFollower((signal) =>
    within(RESPONSE_TIMEOUT_MS, signal, (until) => thread.ask("followedBlock", until)),
  );
  const progress = progressOf(thread);
  const outages = outageMonitor(context, settings, thread);
  return {
    name: NAME,
    routes: (app) => {
      nodeRoutes(app, { ...served, progress });
      if (outages !== undefined) app.get(TIMEOUT_STATUS_PATH, async () => outages.status);
      if (role === undefined || rollup.sequencer === undefined) return;
      app.get(ROLE_STATUS_PATH, async () => role.status);
      sockets = forwardClients(
        app,
        thread,
        { proxies: api.proxies, seatSockets: rollup.sequencer.seatSockets },
        context.clock,
      );
    },
    check: () => within(RESPONSE_TIMEOUT_MS, NEVER, (signal) => thread.ask("check", signal)),
    run: async (signal) =>
      void (await Promise.all([thread.run(signal), outages?.run(signal), sharedRole?.run(signal)])),
    ...(isSequencer && { beforeStop: (signal) => thread.ask("drain", signal) }),
    close: () => thread.close(),
  };
}

/** Creates the monitor that probes the sequencer, or returns undefined if this process runs no sequencer. */
function outageMonitor(
  { log, metrics, clock, txManagers }: Context,
  { rollup, sender, api, probeKey: key }: Layer2Settings,
  thread: Layer2Thread,
): OutageMonitor | undefined {
  if (rollup.sequencer === undefined || sender === undefined) return undefined;
  const { origin } = rollup.sequencer;
  const tokens = tokensFrom(api.tokenSecretFile);
  const { duties } = txManagers.get(rollup.chainId) as LeasedTxManager;
  return new OutageMonitor({
    log,
    metrics,
    clock,
    probe: origin === undefined ? undefined : { origin, send: (signal) => ping({ origin, key, tokens }, signal) },
    report: (hasSucceeded, signal) => thread.ask("probed", hasSucceeded, senderStateOf(duties), signal),
  });
}

/**
 * Summarizes the duties of the posting account. Its lease follows the sequencer's, so only a handover of the sequencer
 * can move it.
 */
function senderStateOf({ status, overdue, isWaiting }: SenderDuties): SenderState {
  const isStuck = overdue.some((duty) => duty === "broadcast" || duty === "mine" || duty === "work");
  return { canSign: !status.failing.includes("sign"), isWaiting, isBehind: overdue.includes("read"), isStuck };
}

/** Returns a function that queries the L2 thread for its progress. Concurrent callers share one pending request. */
function progressOf(thread: Layer2Thread): () => Promise<RollupProgress | undefined> {
  let asked: Promise<RollupProgress | undefined> | undefined;
  return () => {
    asked ??= within(RESPONSE_TIMEOUT_MS, NEVER, (signal) => thread.ask("progress", signal)).finally(() => {
      asked = undefined;
    });
    const response = asked;
    return response.catch(() => {
      throw new HttpError(503, "BUSY", "The layer 2 thread is not responding. Try again in a few seconds.");
    });
  };
}
