import type { ComponentChildren } from "preact";
import type { Match, Place } from "../../../../protocol/api/indexerApi";
import { knownName } from "../../account/knownNames";
import { useApi, type QueryResult } from "../../chain/queries";
import { rich, t, untranslated } from "../../ui/language";
import { Badge, Title } from "../../ui/parts";
import { pathOf, useKnown } from "./known";
import { durationText, momentText, shortHex } from "../../ui/text";

export interface WithId {
  readonly id: string;
}

export function Link({
  to,
  id,
  children,
}: {
  readonly to: Match["kind"];
  readonly id: unknown;
  readonly children?: ComponentChildren;
}) {
  return <a href={pathOf(to, id)}>{children ?? <code>{shortHex(String(id))}</code>}</a>;
}

/**
 * A link to an address's page. It is labeled with the contract name if the address is in the chain's deployment, and
 * otherwise with the account's name, if it has one.
 */
export function Address({ id, chainId = 0 }: WithId & { readonly chainId?: number }) {
  const [name] =
    Object.entries(useKnown().chainOf(chainId)?.contracts ?? {}).find(([, address]) => address === id) ?? [];
  return (
    <Link to="addresses" id={id}>
      {name ?? knownName(id)}
    </Link>
  );
}

export function Ago({ time }: { readonly time: number }) {
  const seconds = useKnown().now - time;
  return (
    <span class="ago" title={momentText(time)}>
      {seconds < -2
        ? t("in {time}", { time: durationText(-seconds) })
        : t("{time} ago", { time: durationText(seconds) })}
    </span>
  );
}

export function At({ place: { time, block, transaction } }: { readonly place: Place }) {
  return rich("{time}, block {block}, {link}", {
    time: momentText(time),
    block,
    link: <Link to="transactions" id={transaction} />,
  });
}

/** Labels for the status values that the indexer's API returns. */
const STATES: Readonly<Record<string, string>> = untranslated({
  open: "open",
  closed: "closed",
  paused: "paused",
  paid: "paid",
  signed: "signed",
  absent: "not included",
  posted: "posted",
  certified: "certified",
  final: "final",
  invalid: "invalid",
  dropped: "dropped",
  balanced: "balanced",
  unbalanced: "unbalanced",
  unknown: "unknown",
  active: "active",
  slashed: "slashed",
  halted: "halted",
  late: "delayed",
  low: "low",
  notice: "notice",
  jailed: "jailed",
});

export const Status = ({ word, text = t(STATES[word] ?? word) }: { readonly word: string; readonly text?: string }) => (
  <Badge word={word} text={text} />
);

/** Shows a list of labeled values, omitting those that are undefined or false. */
export function Details({ of }: { readonly of: Readonly<Record<string, ComponentChildren>> }) {
  const given = Object.entries(of).filter(([, value]) => value !== undefined && value !== false);
  return (
    <dl class="details">
      {given.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function NotKnown({ what }: { readonly what: string }) {
  return (
    <>
      <Title text={t("No {what} found", { what })} />
      <p>
        {t(
          "New data appears here automatically: within seconds for layer 1, and once its batch is posted for layer 2. Old layer 2 games and transactions are not stored, and there are no pages for blocks.",
        )}
      </p>
    </>
  );
}

const FAILURES: Readonly<Record<string, string>> = {
  RATE_LIMITED: t("The indexer is busy."),
  BUSY: t("The indexer is busy."),
  RPC_UNAVAILABLE: t("The chain’s RPC is unavailable."),
  NOT_FOUND: t("This site has no indexer."),
  UNKNOWN: t("The indexer has no data for this."),
  BAD_REQUEST: t("This link is not valid."),
};

/** If a query has failed, shows why its data is missing or out of date. */
export function Staleness({ of: { failure, at } }: { readonly of: QueryResult<unknown> }) {
  if (failure === undefined) return null;
  return (
    <p class="problem">
      {FAILURES[failure] ?? t("The indexer is unavailable.")}{" "}
      {at === undefined
        ? t("Retrying automatically.")
        : t("Last updated {duration} ago.", { duration: durationText(Date.now() / 1_000 - at) })}
    </p>
  );
}

interface ReadProps<Value> {
  readonly path: string;
  /**
   * What the page is about, such as "message". If it is set, a not-found notice is shown when the indexer has no such
   * object.
   */
  readonly what?: string;
  /** Shown instead of the not-found notice when the indexer does not have the object. */
  readonly otherwise?: ComponentChildren;
  readonly everyMs?: (value: Value | undefined) => number;
  readonly children: (value: Value) => ComponentChildren;
}

/** Fetches a path of the indexer's API, renders the response with `children`, and keeps it up to date. */
export function Read<Value>({ path, what, otherwise, everyMs, children }: ReadProps<Value>) {
  const query = useApi<Value>(path, everyMs);
  const { value, failure } = query;
  if (what !== undefined && (failure === "UNKNOWN" || failure === "BAD_REQUEST")) {
    return <>{otherwise ?? <NotKnown what={what} />}</>;
  }
  if (value === undefined && failure === undefined) return <p class="muted loading">{t("Loading…")}</p>;
  return (
    <>
      <Staleness of={query} />
      {value !== undefined && children(value)}
    </>
  );
}
