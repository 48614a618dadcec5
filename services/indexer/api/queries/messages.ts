import type { GatewayAbi } from "../../../../protocol/abi/gateway";
import type { EventName } from "../../../../protocol/contractAbi";
import type {
  IndexedDelivery,
  IndexedLane,
  IndexedMessage,
  Page,
  WholeMessage,
} from "../../../../protocol/api/indexerApi";
import { hasFailed, partsOfId } from "../../../../protocol/api/indexedMessage";
import { laneId, sortable, type LaneEnd } from "../../entities";
import type { IndexerStore } from "../../indexerStore";
import { paged, type Indexer, type Paging } from "../../route";
import { messageRangesOf } from "./messageRanges";

const HOURS = 24;

interface MessageRow {
  readonly key: string;
  readonly body: string;
  readonly delivered: string | null;
  readonly acknowledged: string | null;
}

const deliveryColumn = (leg: string): string =>
  `(select body from indexer_deliveries d where d.lane = m.lane and d.leg = '${leg}' and d.seq >= m.seq order by d.seq limit 1)`;
const COLUMNS = `key, body, ${deliveryColumn("message")} as delivered, ${deliveryColumn("result")} as acknowledged`;

/**
 * Adds the delivery progress and status to stored messages. Progress is never stored with a message, so the chains can
 * be indexed in any order.
 */
async function withProgress(store: IndexerStore, rows: readonly MessageRow[]): Promise<IndexedMessage[]> {
  const parse = (body: string | null) => (body === null ? undefined : (JSON.parse(body) as IndexedDelivery));
  const messages = rows.map((row) => ({
    ...(JSON.parse(row.body) as IndexedMessage),
    delivered: parse(row.delivered),
    acknowledged: parse(row.acknowledged),
  }));
  const entities = await store.entities(
    "message",
    messages.map(({ id }) => id),
  );
  return messages.map((stored) => {
    const message = { ...stored, ...entities.get(stored.id) };
    return { ...message, status: statusOf(message) };
  });
}

function statusOf({
  seq,
  acknowledged,
  delivered = acknowledged,
  retried,
  reclaimed,
}: IndexedMessage): IndexedMessage["status"] {
  if (reclaimed !== undefined) return "reclaimed";
  if (retried !== undefined) return "retried";
  if (delivered === undefined) return "sent";
  return hasFailed(delivered, seq) ? "failed" : "executed";
}

interface MessageFilter {
  readonly lane?: string | undefined;
  readonly address?: string | undefined;
  readonly transaction?: string | undefined;
}

/** Returns the SQL condition for a filter, followed by `page`, and the values of the filter's parameters. */
async function conditionOf(
  store: IndexerStore,
  { lane, address, transaction }: MessageFilter,
  page: string,
): Promise<readonly [where: string, ...values: (string | number)[]]> {
  if (lane !== undefined) return [`lane = ? and ${page}`, lane];
  if (address !== undefined) {
    const name = "MessageSent" satisfies EventName<GatewayAbi>;
    const keys = `select key from indexer_subjects where subject = ? and name = '${name}' and ${page}`;
    return [`key in (${keys}) order by key desc`, address];
  }
  if (transaction === undefined) return [page];
  const ranges = await messageRangesOf(store, transaction);
  const anyRange = ranges.map(() => "(lane = ? and seq between ? and ?)").join(" or ") || "1 = 0";
  return [`(${anyRange}) and ${page}`, ...ranges.flatMap((range) => [range.lane, range.first, range.last])];
}

/** Lists the messages of an address, of a lane, or all, newest first. */
export async function messagesOf(
  store: IndexerStore,
  { before = "~", limit, ...filter }: Paging & MessageFilter,
): Promise<Page<IndexedMessage>> {
  const [where, ...values] = await conditionOf(store, filter, `key < ? order by key desc limit ${limit + 1}`);
  const found = await store.query<MessageRow>(`select ${COLUMNS} from indexer_messages m where ${where}`, [
    ...values,
    before,
  ]);
  const { rows, next } = paged(found, limit, ({ key }) => key);
  return { rows: await withProgress(store, rows), next };
}

export async function messageAt(store: IndexerStore, lane: string, seq: number): Promise<WholeMessage | undefined> {
  if (!Number.isSafeInteger(seq)) return undefined;
  const text = `select ${COLUMNS}, payload from indexer_messages m where lane = ? and seq = ?`;
  const [row] = await store.query<MessageRow & { readonly payload: string }>(text, [lane, seq]);
  return row && { ...((await withProgress(store, [row]))[0] as IndexedMessage), payload: row.payload };
}

/** Finds a message by ID, including one that has been seen in a block that is not final yet. */
export async function findMessage({ store, seen }: Indexer, id: string): Promise<WholeMessage | undefined> {
  const { source, target, seq } = partsOfId(id);
  const unconfirmed = seen().find((message) => message.id === id);
  const stored = await messageAt(store, laneId(source, target), seq);
  return stored?.id === id ? stored : unconfirmed;
}

/**
 * Returns the leaf hashes of the messages with sequence numbers `from` to `to`, and the hash chain head before the
 * first of them.
 */
export async function leavesOf(store: IndexerStore, lane: string, from: number, to: number) {
  const text = "select leaf, acc_before from indexer_messages where lane = ? and seq >= ? and seq <= ? order by seq";
  const rows = await store.query<Record<"leaf" | "acc_before", string>>(text, [lane, from, to]);
  return rows[0] && { accBefore: rows[0].acc_before, leaves: rows.map(({ leaf }) => leaf) };
}

/**
 * Returns the deliveries whose last message has a sequence number from `from` to `to`, and the head of the
 * acknowledgment hash chain before the first of them.
 */
export async function resultsOf(store: IndexerStore, lane: string, from: number, to: number) {
  const text =
    "select body, acc_before from indexer_deliveries where lane = ? and leg = 'message' and seq >= ? and seq <= ? order by seq";
  const rows = await store.query<Record<"body" | "acc_before", string>>(text, [lane, from, to]);
  return (
    rows[0] && { accBefore: rows[0].acc_before, records: rows.map(({ body }) => JSON.parse(body) as IndexedDelivery) }
  );
}

export async function lanesOf(store: IndexerStore): Promise<IndexedLane[]> {
  const ends = await store.entitiesUnder("lane");
  return Promise.all(
    [...ends.values()].reverse().map((end) => laneOf(store, end, ends.get(laneId(end.remote, end.chainId)))),
  );
}

async function laneOf(store: IndexerStore, near: LaneEnd, far: LaneEnd | undefined): Promise<IndexedLane> {
  const { chainId: source, remote: target, sent, acknowledged, fee } = near;
  const lane = laneId(source, target);
  const time = (await store.entity("cursor", source))?.time ?? 0;
  const ids = Array.from({ length: HOURS }, (_, at) => `${lane}:${Math.floor(time / 3_600) - HOURS + 1 + at}`);
  const hours = await store.entities("hour", ids);
  const [recent] = await store.query<{ seq: bigint }>(
    "select seq from indexer_messages where lane = ? and key >= ? order by key limit 1",
    [lane, sortable(time - 59, 9)],
  );
  return {
    source,
    target,
    sent,
    acknowledged,
    fee,
    delivered: Math.max(acknowledged, Math.min(sent, far?.received ?? 0)),
    pausedSince: near.pausedSince ?? far?.pausedSince,
    waitingSince: (await messageAt(store, lane, acknowledged + 1))?.sent.time,
    lastDelivery: far?.lastDelivery,
    lastMinute: recent === undefined ? 0 : sent - Number(recent.seq) + 1,
    hours: ids.map((id) => hours.get(id) ?? 0),
  };
}
