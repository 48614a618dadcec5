import type { PollingOptions } from "../../runtime/chain/finality/headReader";
import { followsRollup, type ChainConfig, type RelayerConfig } from "../config/config";

/**
 * The maximum time between a sequencer's reads of the finalized block. The sequencer takes batch timestamps from that
 * block, so the block's age is deducted from the time that players have for their turns.
 */
const SEQUENCER_PERIOD_MS = 3_600;

/**
 * Returns a chain's polling options for this process. They specify the contracts whose logs the process watches for,
 * and the maximum time between two reads of the finalized block.
 */
export function pollingOf(config: RelayerConfig, chain: ChainConfig, clock: PollingOptions["clock"]): PollingOptions {
  const { roles, lanes } = config;
  const rollup = followsRollup(config) && config.rollup?.chainId === chain.chainId ? config.rollup : undefined;
  const contracts = [
    ...(roles.attestor || roles.deliverer || lanes.length > 0 ? [chain.gateway, chain.registry, chain.liveness] : []),
    roles.watchtower ? chain.stateChannels : undefined,
    rollup?.address,
  ].filter((address) => address !== undefined);
  const maxPeriodMs = Math.min(
    roles.sequencer && rollup !== undefined ? SEQUENCER_PERIOD_MS : Infinity,
    // Refresh the finalized block often enough that a cached block is not mistaken for a stalled chain.
    (1_000 * (chain.finalWithinSeconds ?? Infinity)) / 4,
  );
  return { pollMs: chain.pollMs, contracts: () => contracts, maxPeriodMs, clock };
}
