import { GATEWAY } from "../../protocol/abi/gateway";
import { LIVENESS } from "../../protocol/abi/liveness";
import { ROLLUP } from "../../protocol/abi/rollup";
import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import type { AbiTypes, ContractAbi, FunctionName } from "../../protocol/contractAbi";
import { QUORUM_SLOT } from "../../protocol/crosschain/laneStorage";
import type { PollingOptions } from "../../runtime/chain/facts/headReader";
import type { WatchedFact } from "../../runtime/chain/facts/watchedFact";
import type { Clock } from "../../runtime/ports";
import { LANE_TOPICS } from "../cassini/gatewayLogs";
import { followsRollup, type ChainConfig, type RelayerConfig } from "../config/config";
import type { PeerList } from "../role/peerList";

/**
 * The maximum time between a sequencer's reads of the finalized block. The sequencer takes batch timestamps from that
 * block, so the block's age is deducted from the time that players have for their turns.
 */
const SEQUENCER_PERIOD_MS = 3_600;
/**
 * The same for processes that share a database. They compare their finalized blocks, and one that stays behind for 15
 * seconds hands over its sender account.
 */
const SHARED_PERIOD_MS = 10_000;

/** The addresses of the contracts that a process uses on one chain. */
type Contracts = Partial<Record<"gateway" | "registry" | "liveness" | "rollup" | "channels", string | undefined>>;

function selectorsOf<Abi extends AbiTypes>(abi: ContractAbi<Abi>, names: readonly FunctionName<Abi>[]): string[] {
  return names.map((name) => abi.getFunction(name).selector);
}

const constants = (views: readonly string[]): Omit<WatchedFact, "addresses"> => ({
  name: "constants",
  events: [],
  views,
  needsFinality: false,
});

/** Defines the facts that the given contracts hold. */
export function factsOf({ gateway, registry, liveness, rollup, channels }: Contracts): readonly WatchedFact[] {
  const heldBy = (address: string | undefined, fact: Omit<WatchedFact, "addresses">): readonly WatchedFact[] =>
    address === undefined ? [] : [{ ...fact, addresses: [address] }];
  return [
    ...heldBy(gateway, { name: "lane headers", events: LANE_TOPICS[0], needsFinality: true }),
    ...heldBy(gateway, { name: "lanes", views: selectorsOf(GATEWAY, ["laneState"]), needsFinality: false }),
    ...heldBy(gateway, {
      name: "epoch",
      events: [GATEWAY.getEvent("EpochRotated").topicHash, GATEWAY.getEvent("FloorRaised").topicHash],
      // A raised floor ends an epoch's validity without changing this slot, but each delivery is simulated anyway.
      slot: QUORUM_SLOT,
      views: selectorsOf(GATEWAY, ["currentEpoch", "signersOf", "epochValidUntil"]),
      needsFinality: true,
    }),
    ...heldBy(registry, {
      name: "validators",
      views: selectorsOf(VALIDATOR_REGISTRY, ["latestEpoch", "publishableFrom", "operators", "operatorOf", "keyOf"]),
      needsFinality: false,
    }),
    ...heldBy(liveness, {
      name: "liveness",
      views: selectorsOf(LIVENESS, ["openPeriod", "closableAt", "checkOf", "lastCheckedBlock", "missedOf"]),
      needsFinality: false,
    }),
    ...heldBy(rollup, {
      name: "rollup",
      views: selectorsOf(ROLLUP, ["head", "l1QueueEntryOf", "posterOf"]),
      needsFinality: true,
    }),
    ...heldBy(
      liveness,
      constants(selectorsOf(LIVENESS, ["PERIOD", "SLOTS", "ATTESTATIONS_PER_CHECK", "MAX_MISSED_CHECKS"])),
    ),
    ...heldBy(rollup, constants(selectorsOf(ROLLUP, ["BOND", "OPEN_SECONDS", "CHALLENGE_SECONDS"]))),
    ...heldBy(channels, { name: "channels", needsFinality: true }),
  ];
}

/** Returns the facts that this process watches on a chain, and the pace at which it does so. */
export function pollingOf(
  config: RelayerConfig,
  chain: ChainConfig,
  { peers, clock }: { readonly peers: Pick<PeerList, "turn">; readonly clock: Clock },
): PollingOptions {
  const { roles, lanes } = config;
  const { gateway, registry, liveness } = chain;
  const rollup = followsRollup(config) && config.rollup?.chainId === chain.chainId ? config.rollup : undefined;
  const usesSignatures = roles.attestor || roles.deliverer || roles.certifier || roles.challenger;
  const facts = factsOf({
    ...((usesSignatures || lanes.length > 0) && { gateway, registry, liveness }),
    channels: roles.watchtower ? chain.stateChannels : undefined,
    rollup: rollup?.address,
  });
  const isSequencer = roles.sequencer && rollup !== undefined;
  // The sponsor runs with only the challenger's role.
  const hasPeers = roles.attestor || roles.deliverer || roles.certifier || roles.watchtower;
  const maxPeriodMs = Math.min(
    isSequencer ? SEQUENCER_PERIOD_MS : Infinity,
    "sqlite" in config.store ? Infinity : SHARED_PERIOD_MS,
    // Refresh the finalized block often enough that a cached block is not mistaken for a stalled chain.
    0.4 * 1_000 * (chain.finalWithinSeconds ?? Infinity),
  );
  // Players wait for the sequencer and the sponsor, so only other roles poll in turn.
  const turn = hasPeers && !isSequencer ? () => peers.turn : undefined;
  return { pollMs: chain.pollMs, facts: () => facts, maxPeriodMs, turn, clock };
}
