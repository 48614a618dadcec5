import { resolve } from "node:path";
import type { DeploymentParameters } from "../../deploy/parameters";
import { deployLocalNetwork, type LocalNetwork } from "../../devnet/network";
import type { RelayerProcess } from "../../devnet/relayerProcess";
import { createLinkedToken, type LinkedToken } from "../../devnet/tokens";
import { DAY, HOUR } from "../../protocol/durations";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { record } from "./record";
import { growthExcesses, summarize } from "./soak/growth";
import { recordSizes } from "./soak/recordSizes";
import { messageTraffic, rollupTraffic, signersValidFor } from "./soak/steadyTraffic";
import { storageUse, type StorageUse } from "./soak/storageUse";

/**
 * Checks that the storage, memory and heap of a relayer and of the sequencer stop growing under steady traffic.
 *
 * It runs two validators' relayers and a sequencer, with a live network's challenge period and retention windows. Each
 * round moves the clocks of both chains forward, and then sends messages, a deposit and transfers. The relayers renew
 * the signer set, record liveness checks and certify batches in the meantime.
 *
 * A slow machine splits the same traffic into more batches, so keep its load steady. If `heapGrowth` is too high, compare
 * two heap snapshots of the thread whose `thread-<ID>.heap` file grows, under `.data/bench-soak`.
 */

/** The shortest run of at least a year whose rounds divide into thirds. */
const DAYS = 375;
/** It must be less than the seven days for which a signer set is valid. */
const DAYS_PER_ROUND = 5;
const ROUND_SECONDS = DAYS_PER_ROUND * Number(DAY);
const BLOCK_SECONDS = 0.25;
const COLLECT_GARBAGE = resolve(__dirname, "soak/collectGarbage.cjs");

/** Allows two validators, which saves CPU time, and uses the reward period of a live network. */
const adjust = ({ registry, delegation, ...rest }: DeploymentParameters): DeploymentParameters => ({
  ...rest,
  minSigners: 2n,
  registry: registry && { ...registry, liveness: { slots: 24n, grace: HOUR } },
  delegation: delegation && { ...delegation, epochSeconds: DAY },
});

function meanOf(uses: readonly StorageUse[]): StorageUse {
  const mean = (kind: keyof StorageUse): number => uses.reduce((sum, use) => sum + use[kind], 0) / uses.length;
  return { database: mean("database"), memory: mean("memory"), heap: mean("heap") };
}

/** Counts the traffic on the chains, which shows that every kind of it took place. */
async function trafficOf({ home, remote }: LocalNetwork) {
  const { gateway, rollup: contracts, liveness } = home.deployment;
  if (contracts === undefined || liveness === undefined) throw new Error("the home chain lacks a contract");
  const { rollup } = contracts;
  const [{ inSeq, outSeq }, head] = await Promise.all([gateway.laneState(remote.node.chainId), rollup.head()]);
  return {
    messages: Number(inSeq + outSeq),
    batches: Number(head.number),
    certificates: (await rollup.queryFilter(rollup.filters.BatchCertified())).length,
    deposits: Number(head.queue),
    epochs: Number(await remote.deployment.gateway.currentEpoch()),
    livenessChecks: (await liveness.queryFilter(liveness.filters.CheckOpened())).length,
  };
}

async function soak(network: LocalNetwork, token: LinkedToken) {
  const rounds = await Promise.all([messageTraffic(network, token), rollupTraffic(network)]);
  const relayer: StorageUse[] = [];
  const sequencer: StorageUse[] = [];
  for (let day = DAYS_PER_ROUND; day <= DAYS; day += DAYS_PER_ROUND) {
    // Move the remote chain first, because it rejects an epoch that expires more than a week after its own time.
    for (const { node } of [network.remote, network.home]) {
      await node.rpc("evm_increaseTime", [ROUND_SECONDS]);
      await node.rpc("evm_mine");
    }
    await Promise.all([...rounds.map((round) => round()), signersValidFor(network, ROUND_SECONDS)]);
    // The relayers take turns in a random order, so their mean varies less between rounds than either of them.
    relayer.push(meanOf(await Promise.all(network.relayers.map(storageUse))));
    sequencer.push(await storageUse(network.sequencer as RelayerProcess));
    console.log(`day ${day}: relayer ${JSON.stringify(relayer.at(-1))}, sequencer ${JSON.stringify(sequencer.at(-1))}`);
  }
  return { relayer: summarize(relayer), sequencer: summarize(sequencer) };
}

async function main(): Promise<void> {
  await useFastKeccak();
  const deployed = await deployLocalNetwork({
    directory: resolve(__dirname, "../../.data/bench-soak"),
    onProgress: console.log,
    operators: 2,
    blockTime: BLOCK_SECONDS,
    layer2: true,
    apps: [],
    adjust,
    preload: COLLECT_GARBAGE,
    sequencerPreload: COLLECT_GARBAGE,
    challengeSeconds: 7 * Number(DAY),
    // The rounds carry little data, so checkpoints must be more frequent than usual for the log to be truncated at all.
    sequencerSettings: { batch: { ageMs: 500 }, checkpointBytes: 10_000 },
  });
  try {
    const token = await createLinkedToken(deployed, "GOLD", "Game Gold");
    const network = await deployed.start();
    const processes = await soak(network, token);
    const results = { days: DAYS, ...processes, traffic: await trafficOf(network), bytes: await recordSizes() };
    console.log(JSON.stringify(results));
    record("soak", results);
    const excesses = growthExcesses(processes);
    if (excesses.length > 0) throw new Error(excesses.join("; "));
  } finally {
    await deployed.stop();
  }
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
