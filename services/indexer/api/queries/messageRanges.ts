import { isEvent } from "../../../../protocol/api/indexedEvents";
import { partsOfId } from "../../../../protocol/api/indexedMessage";
import type { IndexedEvent } from "../../../../protocol/api/indexerApi";
import { laneId } from "../../entities";
import type { IndexerStore } from "../../indexerStore";

/** Limits the size of the SQL condition that is built from the ranges. */
const MAX_RANGES = 200;

/** Consecutive messages of one lane. */
interface MessageRange {
  readonly lane: string;
  readonly first: number;
  readonly last: number;
}

function rangeOf(event: IndexedEvent): MessageRange | undefined {
  const { chainId, args } = event;
  const numbers = { first: Number(args.first), last: Number(args.last) };
  if (isEvent(event, "BatchDelivered")) return { lane: laneId(Number(args.sourceChainId), chainId), ...numbers };
  if (isEvent(event, "ResultRecorded")) return { lane: laneId(chainId, Number(args.targetChainId)), ...numbers };
  const id = args.sendId ?? args.receiveId;
  if (typeof id !== "string") return undefined;
  const { source, target, seq } = partsOfId(id);
  return Number.isSafeInteger(seq) ? { lane: laneId(source, target), first: seq, last: seq } : undefined;
}

/** Returns the messages that a transaction has sent, delivered, acknowledged, topped up, retried or reclaimed. */
export async function messageRangesOf(store: IndexerStore, transaction: string): Promise<readonly MessageRange[]> {
  const text = "select body from indexer_events where hash = ? order by key";
  const events = await store.bodies<IndexedEvent>(text, [transaction]);
  const ranges: MessageRange[] = [];
  for (const { lane, first, last } of events.flatMap((event) => rangeOf(event) ?? [])) {
    const at = ranges.findIndex((range) => range.lane === lane && range.first <= last + 1 && first <= range.last + 1);
    const known = ranges[at];
    if (known === undefined) ranges.push({ lane, first, last });
    else ranges[at] = { lane, first: Math.min(first, known.first), last: Math.max(last, known.last) };
  }
  return ranges.slice(0, MAX_RANGES);
}
