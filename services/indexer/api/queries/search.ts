import type { Match } from "../../../../protocol/api/indexerApi";
import { findBatch, leavesWhere } from "./batches";
import { newestEvent, type EventFilter } from "./events";
import { findMessage, messageAt } from "./messages";
import { APPS } from "../../apps/apps";
import type { Indexer } from "../../route";

const MAX_MATCHES = 25;
const MAX_ADDRESSES = 5;
/** Maps each keyword that may precede a number in a search, as in "batch 7", to a kind of result. */
const KINDS: Readonly<Record<string, Match["kind"]>> = {
  batch: "batches",
  table: "tables",
  message: "messages",
  game: "sessions",
  item: "items",
};

/**
 * Finds addresses that start with a prefix and appear in a chain's events or own something on layer 2. It runs one
 * query per address, so that the remaining rows of the previous address are skipped.
 */
async function addressesFrom({ store }: Indexer, start: string): Promise<Match[]> {
  const found: Match[] = [];
  const text = `select min(subject) as subject from (
    select min(subject) as subject from indexer_subjects where subject > ?
    union all select min(owner) from indexer_leaves where owner > ?) as following`;
  while (found.length < MAX_ADDRESSES) {
    const after = found.at(-1)?.id ?? start;
    const [row] = await store.query<{ readonly subject: string | null }>(text, [after, after]);
    if (!row?.subject?.startsWith(start)) break;
    found.push({ kind: "addresses", id: row.subject, label: `Address ${row.subject}` });
  }
  return found;
}

/**
 * Returns the ways to read a search text. An address or a hash may lack `0x` and may contain spaces. Without `0x`, its
 * digits may also be a number or a name.
 */
export function readingsOf(given: string): readonly string[] {
  const compact = given.replace(/\s/g, "").toLowerCase();
  if (/^0x[0-9a-f]+$/.test(compact)) return [compact];
  const isWhole = /^([0-9a-f]{40}|[0-9a-f]{64})$/.test(compact);
  const isPrefix = /^[0-9a-f]{6,39}$/.test(compact) && /[a-f]/.test(compact);
  return isWhole || isPrefix ? [given, `0x${compact}`] : [given];
}

/**
 * Finds everything that a search text may refer to. The text can be an address or its prefix, a hash, a number, or the
 * name of an account, token or contract.
 */
export async function search(indexer: Indexer, given: string): Promise<Match[]> {
  const found: Match[] = [];
  for (const reading of readingsOf(given)) found.push(...(await matchesOf(indexer, reading)));
  return found.slice(0, MAX_MATCHES);
}

async function matchesOf(indexer: Indexer, given: string): Promise<Match[]> {
  const { store, chains } = indexer;
  const text = given.toLowerCase();
  // A table's link ends with the table's leaf index and a suffix.
  const [, table] = /^(?:.*\/table\/)?(\d+)-\w+$/.exec(text) ?? [];
  if (table !== undefined) return (await matchesOf(indexer, table)).filter(({ kind }) => kind === "tables");
  const [, word = "", number] = /^(batch|table|message|game|item) +#?(\d+)$/.exec(text) ?? [];
  if (number !== undefined) return (await matchesOf(indexer, number)).filter(({ kind }) => kind === KINDS[word]);
  if (/^0x[0-9a-f]{4,39}$/.test(text)) return addressesFrom(indexer, text);
  if (/^0x[0-9a-f]{40}$/.test(text)) return [{ kind: "addresses", id: text, label: "Address" }];
  const found: Match[] = [];
  const nameOf = (id: number): string =>
    chains.find(({ config }) => config.chainId === id)?.config.name ?? `chain ${id}`;
  const byEvent = async (filter: EventFilter, match: Match) => (await newestEvent(store, filter)) && found.push(match);
  const isHash = /^0x[0-9a-f]{64}$/.test(text);
  if (isHash) {
    if (await findMessage(indexer, text)) found.push({ kind: "messages", id: text, label: "Message" });
    await byEvent({ hash: text }, { kind: "transactions", id: text, label: "Transaction" });
  }
  if (isHash || /^\d{1,78}$/.test(text)) {
    const batch = await findBatch(store, text);
    if (batch) found.push({ kind: "batches", id: text, label: `Batch ${batch.number}` });
    await byEvent(
      { subject: `session:${text}` },
      { kind: "sessions", id: text, label: `Game on layer ${isHash ? 2 : 1}` },
    );
    await byEvent({ subject: `item:${BigInt(text)}` }, { kind: "items", id: `${BigInt(text)}`, label: "Item" });
  }
  if (/^\d{1,15}$/.test(text)) {
    for (const [lane, { chainId, remote }] of await store.entitiesUnder("lane")) {
      const message = await messageAt(store, lane, Number(text));
      if (message) {
        found.push({
          kind: "messages",
          id: message.id,
          label: `Message ${text} from ${nameOf(chainId)} to ${nameOf(remote)}`,
        });
      }
    }
    const isTable = await byEvent({ subject: `table:${text}` }, { kind: "tables", id: text, label: `Table ${text}` });
    const [leaf] = isTable ? [] : await leavesWhere(store, "leaf = ?", [Number(text)]);
    if (leaf) found.push({ kind: "leaves", id: text, label: `${leaf.kind} ${text} on layer 2` });
  } else if (!isHash) {
    for (const { symbol, name, address, chainId } of (await store.entitiesUnder("token")).values()) {
      if (`${symbol} ${name}`.toLowerCase().includes(text)) {
        found.push({ kind: "addresses", id: address, label: `Token ${symbol} (${name}) on ${nameOf(chainId)}` });
      }
    }
    for (const { config } of chains) {
      for (const [name, { address }] of Object.entries(config.contracts)) {
        // The vault holds all BNB of layer 2.
        if (name.toLowerCase().includes(text) || (name === "RollupVault" && /^t?bnb$/.test(text))) {
          found.push({ kind: "addresses", id: address, label: `Contract ${name} on ${config.name}` });
        }
      }
    }
  }
  // Anyone can register a name that matches a token or contract, so the applications' results come last.
  for (const app of APPS) found.push(...((await app.search?.(indexer, given)) ?? []));
  return found;
}
