import { FORBIDDEN } from "../../../protocol/layer2/work";
import { NO_ADDRESS, WAITING, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { encodeL1QueueEntry, type L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import {
  LIMIT_STEP,
  MAX_KEYS,
  TRANSACTIONS,
  encodePosted,
  limitedTo,
  placedAt,
  type Transaction,
} from "../../../protocol/layer2/transactions/transactions";
import { same } from "../../../protocol/layer2/transition/authority";
import { gameTime } from "../../../protocol/layer2/transition/gameClock";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { MAX_EXTENSIONS, PROTECTED_MOVE_SECONDS } from "../../../protocol/layer2/transition/turns";
import { lowestLimit, type TracedCall, type TracedSegment } from "./tracedSegment";

/** An entry or a transaction that was applied, with the session or offer that it names as it was before its segment. */
interface Applied {
  readonly entry?: L1QueueEntry | undefined;
  readonly transaction?: Transaction | undefined;
  readonly at?: number | undefined;
  readonly gasLimit?: number | undefined;
  readonly calls: readonly TracedCall[];
  /** The `callGas` of the session's game. */
  readonly callGas?: number | undefined;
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

const answered =
  (isLimit: (gasLimit: number, applied: Applied) => boolean): Variant =>
  (applied) => {
    const { gasLimit, calls } = applied;
    const hasAnswers = calls.length > 0 && calls.every(({ answer }) => answer !== undefined);
    return hasAnswers && gasLimit !== undefined && isLimit(gasLimit, applied);
  };

const LIMIT_VARIANTS: Readonly<Record<string, Variant>> = {
  "limit that is too low": ({ gasLimit, calls }) =>
    calls.some(({ answer, gasUsed }) => answer === undefined && gasUsed === gasLimit),
  "limit that is exactly enough": answered((limit, { calls }) => limit === lowestLimit(calls)),
  "ample limit": answered((limit, { calls, callGas = 0 }) => limit > lowestLimit(calls) && limit < callGas),
  "limit at callGas": answered((limit, { callGas }) => limit === callGas),
  "limit above callGas": answered((limit, { callGas = Infinity }) => limit > callGas),
  "limit without a call": ({ gasLimit, calls }) => gasLimit !== undefined && calls.length === 0,
  "limit before a reused leaf": ({ gasLimit, at }) => gasLimit !== undefined && at !== undefined,
};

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
  ...LIMIT_VARIANTS,
};

/** An executed segment, with the bytes of its body that were not executed. */
interface Ended extends TracedSegment {
  readonly rest: Uint8Array;
  readonly startsForbidden: boolean;
  readonly endsForbidden: boolean;
}

const NO_BYTES = new Uint8Array();
const LIMIT = limitedTo(LIMIT_STEP, NO_BYTES);
const AT = placedAt(1, NO_BYTES);
/** The offset of the transaction in a forced entry. */
const FORCED_BODY = encodeL1QueueEntry({ kind: "Forced", queuedAt: 0n, sender: NO_ADDRESS, body: NO_BYTES }).length;

const hasLimit = (bytes: Uint8Array, offset = 0): boolean => bytes[offset] === LIMIT[0];
const areApplied = ({ transactions }: Ended): boolean => transactions.every((result) => result === RESULT.Applied);

const SEGMENT_VARIANTS: Readonly<Record<string, (ended: Ended) => boolean>> = {
  "end at a limit of zero": ({ rest }) => same(rest.subarray(0, LIMIT.length), limitedTo(0, NO_BYTES)),
  "end at a truncated limit": ({ rest }) => hasLimit(rest) && rest.length <= LIMIT.length,
  "end at a doubled limit": ({ rest }) => hasLimit(rest) && hasLimit(rest, LIMIT.length),
  "end at a limit behind a leaf index": ({ rest }) => rest[0] === AT[0] && hasLimit(rest, AT.length),
  "limit in a forced entry": ({ steps, read }) =>
    steps.some((step, i) => "entry" in step && step.entry.kind === "Forced" && hasLimit(read[i]!, FORCED_BODY)),
  "start from a forbidden state": ({ startsForbidden }) => startsForbidden,
  "state forbidden only by a limit": (ended) => !ended.startsForbidden && areApplied(ended) && ended.endsForbidden,
  "state allowed after a limit": ({ steps, endsForbidden }) =>
    !endsForbidden && steps.some((step) => "signed" in step && step.signed.gasLimit !== undefined),
};

/** Names of the variants that concern gas limits and the forbidden bit. */
export const WORK_VARIANT_NAMES = [...Object.keys(LIMIT_VARIANTS), ...Object.keys(SEGMENT_VARIANTS)];
/** Names of all kinds of entries and transactions that a fuzzer must get applied, and of the variants it must reach. */
export const VARIANT_NAMES = [...Object.keys(VARIANTS), ...Object.keys(SEGMENT_VARIANTS)];

/** Names of the variants that occurred in a segment, which the ledger has executed but not yet committed. */
export function variantsOf(run: TracedSegment, ledger: Ledger): readonly string[] {
  const now = gameTime(run.context.movesHalt, run.context.time);
  const ofSteps = run.steps.flatMap((step) => {
    if (step.result !== RESULT.Applied) return [];
    const entry = "entry" in step ? step.entry : undefined;
    const posted = "signed" in step ? step.signed : undefined;
    const transaction = entry?.kind === "Forced" ? entry.transaction : posted?.transaction;
    const named = transaction && "session" in transaction ? ledger.committedLeaf(transaction.session) : undefined;
    const session = named?.kind === "Session" ? named : undefined;
    const game = session && ledger.committedLeaf(session.game);
    const item = transaction?.kind === "ItemBuy" ? ledger.committedLeaf(transaction.item) : undefined;
    const applied = {
      ...posted,
      entry,
      transaction,
      calls: step.calls,
      callGas: game?.kind === "Game" ? game.callGas : undefined,
      session,
      offer: item?.kind === "Item" ? item.offer : undefined,
      now,
    };
    return matching(VARIANTS, applied);
  });
  const executed = run.steps.reduce((sum, step) => sum + ("signed" in step ? encodePosted(step.signed).length : 0), 1);
  const ended = {
    ...run,
    rest: run.body.subarray(executed),
    startsForbidden: ledger.state().work >= FORBIDDEN,
    endsForbidden: ledger.work >= FORBIDDEN,
  };
  return [...ofSteps, ...matching(SEGMENT_VARIANTS, ended)];
}

function matching<Subject>(variants: Readonly<Record<string, (subject: Subject) => boolean>>, subject: Subject) {
  return Object.keys(variants).filter((name) => variants[name]?.(subject));
}
