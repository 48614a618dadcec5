import { NO_ADDRESS, WAITING, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import { decodeL1QueueEntry, type L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import {
  MAX_KEYS,
  TRANSACTIONS,
  readSigned,
  type Transaction,
} from "../../../protocol/layer2/transactions/transactions";
import { same } from "../../../protocol/layer2/transition/authority";
import { gameTime, type Halt } from "../../../protocol/layer2/transition/gameClock";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { MAX_EXTENSIONS, PROTECTED_MOVE_SECONDS } from "../../../protocol/layer2/transition/turns";
import { WireReader } from "../../../protocol/layer2/wireFormat";
import type { SegmentRun } from "../../../relayer/layer2/replica/segmentRun";

/** An entry or a transaction that was applied, with the session or offer that it names as it was before its segment. */
interface Applied {
  readonly entry?: L1QueueEntry | undefined;
  readonly transaction?: Transaction | undefined;
  readonly at?: number | undefined;
  readonly session?: Extract<Leaf, { readonly kind: "Session" }> | undefined;
  readonly offer?: Extract<Leaf, { readonly kind: "Item" }>["offer"] | undefined;
  /** The game clock. */
  readonly now: bigint;
}

type Variant = (applied: Applied) => boolean;

const ENTRY_KINDS = ["Deposit", "ItemDeposit", "Allow", "ListGame", "CloseGame", "ReopenGame", "ListItem"];
const KEYS_KINDS = ["Transfer", "RevokeKey", "SessionOpen", "SessionJoin", "SessionMove", "ItemOffer", "ItemBuy"];

const is =
  (kind: string, also: Variant = () => true): Variant =>
  (applied) =>
    (applied.transaction ?? applied.entry)?.kind === kind && also(applied);
const byKey: Variant = ({ transaction }) => (transaction?.signerSlot ?? 0) !== 0;

const VARIANTS: Readonly<Record<string, Variant>> = {
  ...Object.fromEntries([...ENTRY_KINDS, ...Object.keys(TRANSACTIONS)].map((kind) => [kind, is(kind)])),
  ...Object.fromEntries(KEYS_KINDS.map((kind) => [`${kind} by a key`, is(kind, byKey)])),
  "forced by its sender": ({ entry }) => entry?.kind === "Forced" && entry.signature === undefined,
  "forced with a signature": ({ entry }) => entry?.kind === "Forced" && entry.signature !== undefined,
  "renewed market": ({ entry }) => entry?.kind === "ListItem" && entry.market !== 0,
  "key in the last slot": ({ transaction }) => transaction?.kind === "GrantKey" && transaction.slot === MAX_KEYS,
  "seat given to a key": ({ transaction }) => transaction?.kind === "GiveSeat" && transaction.slot !== 0,
  "session in a reused leaf": ({ at }) => at !== undefined,
  "join of a guest": is("SessionJoin", ({ session }) => (session?.guests.length ?? 0) > 0),
  "join with items": is("SessionJoin", ({ session }) => (session?.items.length ?? 0) > 0),
  "move at a fast table": is(
    "SessionMove",
    ({ session }) => session !== undefined && session.moveSeconds < PROTECTED_MOVE_SECONDS,
  ),
  "late move": is("SessionMove", ({ session, now }) => session !== undefined && session.deadline < now),
  "time-out of a waiting session": is("SessionTimeout", ({ session }) => session?.phase === WAITING),
  "time-out after the last extension": is("SessionTimeout", ({ session }) => session?.extensions === MAX_EXTENSIONS),
  "partial purchase": ({ transaction, offer }) =>
    transaction?.kind === "ItemBuy" && transaction.amount < (offer?.amount ?? 0n),
  "purchase by a named buyer": is("ItemBuy", ({ offer }) => !same(offer?.buyer ?? NO_ADDRESS, NO_ADDRESS)),
};

/** Names of all kinds of entries and transactions, and of the variants that a fuzzer must get applied. */
export const VARIANT_NAMES = Object.keys(VARIANTS);

/** Names of the variants that a segment has applied. @param before Returns a leaf as it was before the segment. */
export function variantsOf(
  body: Uint8Array,
  run: SegmentRun,
  { time, movesHalt }: { readonly time: bigint; readonly movesHalt: Halt },
  before: (index: number) => Leaf | undefined,
): readonly string[] {
  const reader = new WireReader(body.subarray(1));
  const entries = run.entries.map((result, number) => {
    const entry = decodeL1QueueEntry(run.read[number] as Uint8Array);
    return { result, entry, transaction: entry?.kind === "Forced" ? entry.transaction : undefined };
  });
  const steps = [...entries, ...run.transactions.map((result) => ({ result, ...readSigned(reader) }))];
  return steps.flatMap((step) => {
    const { result, transaction } = step;
    if (result !== RESULT.Applied) return [];
    const session = transaction && "session" in transaction ? before(transaction.session) : undefined;
    const item = transaction?.kind === "ItemBuy" ? before(transaction.item) : undefined;
    const applied = {
      ...step,
      session: session?.kind === "Session" ? session : undefined,
      offer: item?.kind === "Item" ? item.offer : undefined,
      now: gameTime(movesHalt, time),
    };
    return VARIANT_NAMES.filter((name) => VARIANTS[name]?.(applied));
  });
}
