import type { PollingOptions } from "../../runtime/chain/finality/headReader";
import { followsRollup, type ChainConfig, type RelayerConfig } from "../config/config";

/** Longest period of a sequencer. It dates batches by the final block, whose age its players lose of their turns. */
const SEQUENCER_PERIOD_MS = 3_600;

/** Returns which logs of a chain are news for a process, and how long it may go without reading a final block. */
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
    // A block that was not read again must not look like a stalled chain.
    (1_000 * (chain.finalWithinSeconds ?? Infinity)) / 4,
  );
  return { pollMs: chain.pollMs, contracts: () => contracts, maxPeriodMs, clock };
}
