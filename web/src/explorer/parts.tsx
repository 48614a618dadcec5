import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import type { Match, Place } from "../../../protocol/api/indexApi";
import { momentOf } from "../shell/Halts";
import { useApi, type Reading } from "../shell/useApi";
import { durationOf, shortened } from "./format";
import { useKnown } from "./known";

export interface WithId {
  readonly id: string;
}

export function Title({ text, id }: { readonly text: string; readonly id?: string }) {
  useEffect(() => void (document.title = `${text} · COS GameNet`), [text]);
  return (
    <>
      <h1>{text}</h1>
      {id !== undefined && (
        <p class="muted id">
          <code>{id}</code>
        </p>
      )}
    </>
  );
}

export function Section({ title, children }: { readonly title: string; readonly children: ComponentChildren }) {
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      {children}
    </section>
  );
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
  return <a href={`/explorer/${to}/${id}`}>{children ?? <code>{shortened(String(id))}</code>}</a>;
}

/** A link to an address, by the contract's name if the chain's deployment has it. */
export function Address({ id, chainId = 0 }: WithId & { readonly chainId?: number }) {
  const [name] =
    Object.entries(useKnown().chainOf(chainId)?.contracts ?? {}).find(([, address]) => address === id) ?? [];
  return (
    <Link to="addresses" id={id}>
      {name}
    </Link>
  );
}

export function Ago({ time }: { readonly time: number }) {
  const seconds = useKnown().now - time;
  return (
    <span class="ago" title={momentOf(time)}>
      {seconds < -2 ? `in ${durationOf(-seconds)}` : `${durationOf(seconds)} ago`}
    </span>
  );
}

export function At({ place: { time, block, transaction } }: { readonly place: Place }) {
  return (
    <>
      {momentOf(time)}, block {block}, <Link to="transactions" id={transaction} />
    </>
  );
}

export const Badge = ({ word, text = word }: { readonly word: string; readonly text?: string }) => (
  <span class="badge" data-word={word}>
    {text}
  </span>
);

/** Named values; those without a value are left out. */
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

export type Columns<Row> = Readonly<Record<string, (row: Row) => ComponentChildren>>;

/** A table; on a phone each row is a card. */
export function Table<Row>({ rows, columns }: { readonly rows: readonly Row[]; readonly columns: Columns<Row> }) {
  if (rows.length === 0) return <p class="muted">None so far.</p>;
  return (
    <table>
      <thead>
        <tr>
          {Object.keys(columns).map((name) => (
            <th key={name} scope="col" data-name={name}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, at) => (
          <tr key={at}>
            {Object.entries(columns).map(([name, cell]) => (
              <td key={name} data-name={name}>
                <div>{cell(row)}</div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function NotKnown({ what }: { readonly what: string }) {
  return (
    <>
      <Title text={`No such ${what} is known`} />
      <p>
        If it is new, it appears here by itself: within seconds from a chain, and from layer 2 once its batch is posted.
        Old games and transactions of layer 2 are not kept.
      </p>
    </>
  );
}

const FAILURES: Readonly<Record<string, string>> = {
  RATE_LIMITED: "The index is overrun.",
  BUSY: "The index is overrun.",
  CHAIN_SILENT: "The chain’s endpoints do not answer.",
  NOT_FOUND: "This site has no index.",
  UNKNOWN: "The index does not have this.",
  BAD_REQUEST: "This link is not valid.",
};

/** Says why an answer is missing or old. */
export function Staleness({ of: { failure, at } }: { readonly of: Reading<unknown> }) {
  if (failure === undefined) return null;
  return (
    <p class="problem">
      {FAILURES[failure] ?? "The index does not answer."}{" "}
      {at === undefined
        ? "This page keeps asking."
        : `This is what it said ${durationOf(Date.now() / 1_000 - at)} ago.`}
    </p>
  );
}

interface ReadProps<Value> {
  readonly path: string;
  /** Name of the thing that a whole page is about. */
  readonly what?: string;
  readonly children: (value: Value) => ComponentChildren;
}

/** Shows an answer of the index and keeps it fresh. */
export function Read<Value>({ path, what, children }: ReadProps<Value>) {
  const reading = useApi<Value>(path);
  const { value, failure } = reading;
  if (what !== undefined && (failure === "UNKNOWN" || failure === "BAD_REQUEST")) return <NotKnown what={what} />;
  if (value === undefined && failure === undefined) return <p class="muted loading">Loading…</p>;
  return (
    <>
      <Staleness of={reading} />
      {value !== undefined && children(value)}
    </>
  );
}
