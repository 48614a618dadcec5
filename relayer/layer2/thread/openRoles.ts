import { tokensFrom } from "../../../runtime/http/tokens";
import { systemClock as clock } from "../../../runtime/systemClock";
import { RESERVE_GAS } from "../../../runtime/txManager/fees/gasLimit";
import type { PeerList } from "../../role/peerList";
import { KnownSigners } from "../signatures/knownSigners";
import { KzgThreads } from "../kzg/kzgThreads";
import { createLedgerCrypto } from "../signatures/ledgerCrypto";
import { NodePeer } from "../peers/nodePeer";
import { ReplicaFile } from "../replica/replicaFile";
import { RollupRunner } from "../runFollower";
import { sharedRecovery } from "../signatures/sharedRecovery";
import { SignatureWorkers } from "../signatures/signatureWorkers";
import { snapshotFilesOf } from "../follower/snapshots/snapshotFiles";
import type { ServedSequencer } from "./serveSequencer";
import type { Layer2Settings } from "./threadCalls";
import type { ThreadPorts } from "./threadPorts";

/** The L2 roles, with their stored state opened. */
export interface OpenRoles {
  readonly runner: RollupRunner;
  readonly sequencer: ServedSequencer | undefined;
  /** Runs the roles until `signal` aborts or `close` is called. Rejects on an error that requires operator action. */
  run(signal: AbortSignal): Promise<void>;
  /** Ends all roles, and closes their threads and files. */
  close(): Promise<void>;
}

/** Opens the follower's state, and assembles certifier, challenger and sequencer as the settings enable them. */
export async function openRoles(
  settings: Layer2Settings,
  ports: ThreadPorts,
  peers: PeerList,
  signal: AbortSignal,
): Promise<OpenRoles> {
  const { roles, rollup: config, chain } = settings;
  const { chainId, address, directory, startBlock, pollMs, payout, freeze: freezes } = config;
  const { reader, store, signers, txManager } = ports;
  const rollup = { chainId, rollup: address };
  const crypto = await createLedgerCrypto();
  const snapshots = snapshotFilesOf(config);
  const storage = new ReplicaFile({
    directory,
    rollup,
    clock,
    crypto,
    cacheBytes: config.cacheMegabytes * 1_000_000,
    // The final state is needed for a sequencer's withdrawal proofs and for snapshots.
    provesFinal: roles.sequencer || snapshots !== undefined,
  });
  const blobProver = new KzgThreads(config.sequencer?.kzgThreads ?? 1);
  const workers = SignatureWorkers.start(config.sequencer?.threads ?? 0);
  // The follower has its own thread, so that checking a batch never delays the transactions of players.
  const followerWorkers = new SignatureWorkers(1);
  const { ofSequencer, ofFollower } = sharedRecovery(workers, followerWorkers, new KnownSigners(crypto));
  const runner = new RollupRunner({
    rollup,
    gateway: chain.gateway,
    startBlock,
    pollMs,
    clock,
    crypto,
    directory,
    reader,
    store,
    storage,
    blobProver,
    recovery: ofFollower,
    emit: ports.emitRollup,
    peers: peers.madeBy((publicUrl, request) => new NodePeer(publicUrl, request), config.peers),
    peersListed: (until) => peers.listed(until),
    ...(snapshots && { snapshots }),
    ...(roles.certifier && signers.length > 0 && { certifier: { signers, ...(txManager && { txManager }) } }),
    ...(roles.challenger && txManager && { challenger: { txManager, payout: payout ?? txManager.address, freezes } }),
  });
  let sequencer: ServedSequencer | undefined;
  if (config.sequencer !== undefined && txManager !== undefined) {
    // Imported lazily, because only a sequencer needs this module.
    const { serveSequencer } = await import("./serveSequencer");
    const account = {
      reserve: RESERVE_GAS * chain.maxGasPrice,
      balance: (until: AbortSignal) => ports.balanceOf(txManager.address, until),
    };
    const own = {
      ...rollup,
      chain,
      account,
      pollMs: chain.pollMs,
      config: config.sequencer,
      emit: ports.emitSequencer,
    };
    const shared = { reader, store, txManager, clock, runner, blobProver, recovery: ofSequencer };
    const tokens = tokensFrom(settings.api.tokenSecretFile);
    sequencer = await serveSequencer({ ...own, ...shared, tokens, probeKey: settings.probeKey }, ports, signal);
  }
  const closing = new AbortController();
  let parts: readonly Promise<void>[] = [];
  return {
    runner,
    sequencer,
    run: async (stop) => {
      const until = AbortSignal.any([stop, closing.signal]);
      parts = [runner.run(until), ...(sequencer ? [sequencer.work(until)] : [])];
      await Promise.all(parts);
    },
    close: async () => {
      closing.abort();
      await Promise.allSettled(parts);
      await Promise.all([blobProver.close(), workers.close(), followerWorkers.close()]);
      await storage.close();
    },
  };
}
