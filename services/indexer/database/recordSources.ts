import type { IndexedFields } from "../../../protocol/api/indexedEvents";
import type { GatewayAbi } from "../../../protocol/abi/gateway";
import type { QSCAbi } from "../../../protocol/abi/qsc";
import type { IndexedEvent } from "../../../protocol/api/indexerApi";
import { Changes } from "../changes";
import type { Sources } from "../entities";
import { requireGateway } from "../handlers/laneHandlers";
import { linkOf } from "../handlers/tokenHandlers";
import type { IndexerStore } from "../indexerStore";
import { addressesOf, configuredSources, gatewaysOf, requireSameAddresses, type ChainContracts } from "../sources";

const EVENTS_AT_ONCE = 1_000;

/**
 * Adds the configured chains and contracts to those that the database has, and schedules a backfill for each contract
 * that is older than its chain's cursor. Run it in a write transaction.
 * @throws STORE_INCOMPATIBLE if a contract's address has changed.
 * @throws CONFIG_INVALID if an indexed lane leads to another gateway than that of an added chain.
 */
export async function recordSources(store: IndexerStore, chains: readonly ChainContracts[]): Promise<void> {
  const all = await store.entitiesUnder("sources");
  const hasNewChain = chains.some(({ chainId }) => !all.has(`${chainId}`));
  const changes = new Changes();
  for (const chain of chains) {
    const known = all.get(`${chain.chainId}`) ?? { position: all.size, addresses: {}, behind: {} };
    requireSameAddresses(chain, known);
    const cursor = await store.entity("cursor", chain.chainId);
    const sources = withAdded(known, chain, cursor?.block ?? -1);
    all.set(`${chain.chainId}`, sources);
    changes.set("sources", chain.chainId, sources);
  }
  if (hasNewChain) await linkChains(store, gatewaysOf(all), changes);
  await changes.write(store);
}

function withAdded(known: Sources, chain: ChainContracts, lastBlock: number): Sources {
  const indexed = new Set(Object.values(known.addresses));
  const missed = configuredSources(chain).filter(({ address, block }) => !indexed.has(address) && block <= lastBlock);
  return {
    position: known.position,
    addresses: { ...known.addresses, ...addressesOf(chain) },
    behind: { ...known.behind, ...Object.fromEntries(missed.map(({ address, block }) => [address, block])) },
  };
}

/** Evaluates again the stored events whose meaning depends on which chains are indexed. */
async function linkChains(store: IndexerStore, gateways: ReadonlyMap<number, string>, changes: Changes): Promise<void> {
  for await (const { chainId, args } of eventsNamed(store, "LaneAdded")) {
    const lane = args as IndexedFields<GatewayAbi, "LaneAdded">;
    requireGateway(gateways, chainId, Number(lane.chainId), lane.gateway);
  }
  const links = new Map<string, Set<string>>();
  for await (const { chainId, emitter, args } of eventsNamed(store, "LinkRegistered")) {
    const { counterpart } = args as IndexedFields<QSCAbi, "LinkRegistered">;
    links.getOrInsert(`${chainId}:${emitter}`, new Set()).add(linkOf(counterpart, gateways));
  }
  for (const [id, linked] of links) changes.update("token", id, (token) => token && { ...token, links: [...linked] });
}

async function* eventsNamed(store: IndexerStore, name: string): AsyncGenerator<IndexedEvent> {
  const text = `select body from indexer_events where name = ? and key > ? order by key limit ${EVENTS_AT_ONCE}`;
  for (let after: string | undefined = ""; after !== undefined;) {
    const events: IndexedEvent[] = await store.bodies<IndexedEvent>(text, [name, after]);
    yield* events;
    after = events[EVENTS_AT_ONCE - 1]?.key;
  }
}
