import type { Supply } from "../../../../protocol/api/indexerApi";
import { partsOfId } from "../../../../protocol/api/indexedMessage";
import { laneId, type Entities, type Token } from "../../entities";
import type { IndexerStore } from "../../indexerStore";

/** Maximum assumed difference between the clocks of two chains. */
const SKEW_SECONDS = 60;
/**
 * Maximum number of unmatched arrivals (bridge transfers without an indexed departure) that are evaluated. There can be
 * more while one chain is indexed far ahead of another.
 */
const MAX_ARRIVALS = 5_000;

const sum = (amounts: readonly string[]): bigint => amounts.reduce((total, amount) => total + BigInt(amount), 0n);

/**
 * Checks that each bridgeable token's supply balances across all chains. The amounts issued and locked must equal the
 * sum of the supplies plus the amounts in transit. An amount stops being in transit only when an arrival with the same
 * message ID is indexed, so a mint without a matching departure shows up as an imbalance.
 */
export async function suppliesOf(store: IndexerStore): Promise<Supply[]> {
  // Use a single statement, so that all values come from the same snapshot.
  const rows = await store.query<Record<"kind" | "id" | "body", string>>(
    `select * from indexer_entities where kind in ('token', 'cursor', 'lane', 'sources')
     union all select * from (select * from indexer_entities where kind = 'arrival' limit ${MAX_ARRIVALS}) arrivals`,
  );
  const entitiesOf = <Kind extends keyof Entities>(wanted: Kind) =>
    new Map(rows.filter(({ kind }) => kind === wanted).map(({ id, body }) => [id, JSON.parse(body) as Entities[Kind]]));
  const tokens = entitiesOf("token");
  const cursors = entitiesOf("cursor");
  const lanes = entitiesOf("lane");
  const arrivals = entitiesOf("arrival");
  const sources = entitiesOf("sources");
  const isBehind = ({ chainId, address, contract }: Token): boolean => {
    const { addresses, behind } = sources.get(`${chainId}`) ?? {};
    return behind?.[contract === "QSC" ? (addresses?.QSCFactory ?? "") : address] !== undefined;
  };
  const unread = [...arrivals].filter(([id, { time }]) => {
    const { source, target, seq } = partsOfId(id);
    return (
      seq > (lanes.get(laneId(source, target))?.sent ?? 0) &&
      (cursors.get(`${source}`)?.time ?? 0) < time + SKEW_SECONDS
    );
  });
  const unreadIds = new Set(unread.map(([id]) => id));
  const unmatched = [...arrivals].flatMap(([id, arrival]) => (unreadIds.has(id) ? [] : [arrival]));
  return familiesOf(tokens).map((ids): Supply => {
    const family = ids.map((id) => tokens.get(id) as Token);
    const { symbol, name, decimals } = family.find(({ contract }) => contract !== "Lockbox") ?? (family[0] as Token);
    const total = (part: "backing" | "supply" | "onTheWay"): bigint => sum(family.map((token) => token[part]));
    const early = sum(unread.flatMap(([, { token, amount }]) => (ids.includes(token) ? [amount] : [])));
    const excess = total("supply") + total("onTheWay") - early - total("backing");
    const isWhole =
      !family.some(isBehind) &&
      family.every(({ links }) => links.every((link) => tokens.has(link))) &&
      (excess === 0n || arrivals.size < MAX_ARRIVALS);
    const forgedAt = unmatched.flatMap(({ token, time }) => (ids.includes(token) ? [time] : []));
    return {
      symbol,
      name,
      decimals,
      backing: `${total("backing")}`,
      onTheWay: `${total("onTheWay")}`,
      early: `${early}`,
      excess: `${excess}`,
      contracts: family.map(({ chainId, address, contract, backing, supply, pausedSince }) => ({
        chainId,
        address,
        isLockbox: contract === "Lockbox",
        backing,
        supply,
        pausedSince,
      })),
      unbalancedSince: isWhole && excess !== 0n && forgedAt.length > 0 ? Math.min(...forgedAt) : undefined,
      verdict: !isWhole ? "unknown" : excess === 0n ? "balanced" : "unbalanced",
    };
  });
}

/**
 * Groups tokens that are linked to each other across chains. A link counts only if both sides declare it, because any
 * issuer can create a one-sided link.
 */
function familiesOf(tokens: ReadonlyMap<string, Token>): string[][] {
  const left = new Set([...tokens.keys()].sort());
  const families: string[][] = [];
  for (const first of left) {
    const family = new Set([first]);
    for (const id of family) {
      left.delete(id);
      for (const link of tokens.get(id)?.links ?? []) if (tokens.get(link)?.links.includes(id)) family.add(link);
    }
    families.push([...family]);
  }
  return families;
}
