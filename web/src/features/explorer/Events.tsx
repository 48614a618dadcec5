import type { ComponentChildren } from "preact";
import type { IndexedEvent, Match } from "../../../../protocol/api/indexerApi";
import { amountOf, assetUnit, humanize } from "./format";
import { useKnown } from "./known";
import { explorerExtensions, sentenceOf } from "./sentence";
import { List } from "./List";
import { Address, Ago, Link } from "./parts";
import { shortHex } from "../../ui/text";
import { rich, t } from "../../ui/language";

/** Maps the name of an event argument to the kind of explorer page that its value links to. */
const LINKS: Readonly<Record<string, Match["kind"]>> = {
  sendId: "messages",
  receiveId: "messages",
  batchHash: "batches",
  sessionId: "sessions",
  itemId: "items",
  ids: "items",
  exit: "leaves",
  leaf: "leaves",
};
const LEAVES = [
  "from",
  "to",
  "account",
  "balance",
  "balances",
  "game",
  "item",
  "into",
  "pay",
  "receive",
  "allowance",
  "market",
];
/** Names of the fields that hold an amount of the asset given by the `asset` field of the same object. */
const AMOUNTS = ["amount", "fee", "fees", "royalties", "budget"];
/**
 * Minimum number of decimal digits in an item ID. Item IDs are this long because their highest 64 bits hold the game
 * ID.
 */
const ITEM_DIGITS = 58;

interface ValuesProps {
  readonly of: object;
  readonly chainId: number;
  /** If true, long byte strings are shown in full. */
  readonly isWhole?: boolean;
}

/** Shows the fields of an event or an L2 state leaf, linking addresses and IDs to their explorer pages. */
export function Values({ of, chainId, isWhole = false }: ValuesProps) {
  const show = (name: string, value: unknown): ComponentChildren => {
    if (Array.isArray(value)) return value.length === 0 ? t("none") : value.map((each) => <>{show(name, each)} </>);
    if (typeof value === "object" && value !== null) return <Values of={value} chainId={chainId} isWhole={isWhole} />;
    const text = String(value);
    if (/^0x[0-9a-f]{40}$/.test(text)) return <Address id={text} chainId={chainId} />;
    if (chainId === 0 && AMOUNTS.includes(name) && "asset" in of) return amountOf(text, assetUnit(of.asset));
    const isLeaf = typeof value === "number" && value > 0 && LEAVES.includes(name);
    const to = isLeaf ? "leaves" : name === "id" && text.length >= ITEM_DIGITS ? "items" : LINKS[name];
    if (to !== undefined) return <Link to={to} id={text} />;
    return text.startsWith("0x") ? <code>{isWhole ? text : shortHex(text)}</code> : <bdi>{text}</bdi>;
  };
  return (
    <span class="values">
      {Object.entries(of)
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (
          <span key={name}>
            <span class="muted">{humanize(name)}</span> {show(name, value)}{" "}
          </span>
        ))}
    </span>
  );
}

/** Links to the applications' pages that an event concerns. */
const SubjectLinks = ({ event }: { readonly event: IndexedEvent }) =>
  explorerExtensions()
    .flatMap(({ subjectOf }) => subjectOf?.(event) ?? [])
    .map(({ kind, id }) => <Link to={kind} id={id} />);

interface EventsProps {
  readonly title: string;
  readonly filter: string;
  /** If true, each event's raw data is expanded and includes all fields. */
  readonly isWhole?: boolean;
}

/** Lists the events that match a filter for `/api/events`. */
export function Events({ title, filter, isWhole = false }: EventsProps) {
  const { nameOf, tokenOf } = useKnown();
  const argsOf = ({ chainId, emitter, args }: IndexedEvent): object => {
    const token = tokenOf(chainId, emitter);
    const shown = Object.entries(args).filter(
      ([name, value]) => isWhole || !(value === "Applied" || name === "seats" || name === "state"),
    );
    return Object.fromEntries(
      shown.map(([name, value]) => [
        name,
        token && ["amount", "value"].includes(name) ? amountOf(String(value), token) : value,
      ]),
    );
  };
  return (
    <List<IndexedEvent>
      title={title}
      path={`/events?${filter}`}
      keyOf={({ key }) => key}
      columns={{
        [t("Details")]: (event) => (
          <>
            <div class="sentence">
              {sentenceOf(
                event,
                (id) => (
                  <Address id={id} chainId={event.chainId} />
                ),
                tokenOf,
              )}{" "}
              {event.chainId === 0 && /^Session(Open|Settle)$/.test(event.name) && event.args.sessionId && (
                <Link to="sessions" id={`${event.args.sessionId}`}>
                  {t("View game")}
                </Link>
              )}
              <SubjectLinks event={event} />
            </div>
            <details open={isWhole}>
              <summary>{t("Raw data")}</summary>
              {event.name} <Values of={argsOf(event)} chainId={event.chainId} isWhole={isWhole} />
            </details>
          </>
        ),
        [t("Source")]: ({ chainId, block, emitter, contract }) =>
          chainId === 0 ? (
            <Link to="batches" id={block}>
              {t("layer 2, batch {block}", { block })}
            </Link>
          ) : (
            rich("{link} on {chain}", {
              link: (
                <Link to="addresses" id={emitter}>
                  {contract}
                </Link>
              ),
              chain: nameOf(chainId),
            })
          ),
        [t("When")]: ({ time, transaction }) => (
          <Link to="transactions" id={transaction}>
            <Ago time={time} />
          </Link>
        ),
      }}
    />
  );
}
