import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { Icon } from "./Icon";
import { t } from "./language";
import { timeText } from "./text";

interface Children {
  readonly children?: ComponentChildren;
}

interface TitleProps {
  readonly text: string;
  /** Hash or address of the page's subject. */
  readonly id?: string;
  /** Path of the page above this one. */
  readonly back?: string;
}

/** The heading of a page, which is also the window's title. */
export function Title({ text, id, back }: TitleProps) {
  useEffect(() => void (document.title = `${text} · COS GameNet`), [text]);
  return (
    <>
      <div class="title">
        {back !== undefined && (
          <a href={back} aria-label={t("Back")}>
            <Icon name="back" />
          </a>
        )}
        <h1>{text}</h1>
      </div>
      {id !== undefined && (
        <p class="muted id">
          <code>{id}</code>
        </p>
      )}
    </>
  );
}

export const Section = ({ title, children }: Children & { readonly title: string }) => (
  <section aria-label={title}>
    <h2>{title}</h2>
    {children}
  </section>
);

/** Links to the pages of one place, as names by paths. */
export function Tabs({ label, of }: { readonly label: string; readonly of: Readonly<Record<string, string>> }) {
  const { path } = useLocation();
  return (
    <nav class="tabs" aria-label={label}>
      {Object.entries(of).map(([href, name]) => (
        <a key={href} href={href} aria-current={path === href ? "page" : undefined}>
          {name}
        </a>
      ))}
    </nav>
  );
}

/** @param word Chooses the colour. */
export const Badge = ({ word, text }: { readonly word: string; readonly text: string }) => (
  <span class="badge" data-word={word}>
    {text}
  </span>
);

/** Holds the place of a text that is not known yet. */
export const Skeleton = () => <span class="skeleton" role="img" aria-label={t("Loading…")} />;

/** Says that there is nothing, with the way to change that. */
export const Empty = ({ text, children }: Children & { readonly text: string }) => (
  <div class="empty">
    <p>{text}</p>
    {children}
  </div>
);

interface RowProps extends Children {
  readonly title: ComponentChildren;
  readonly detail?: ComponentChildren;
}

/** An item of a `<ul class="rows">`, such as a balance or an activity. Its children stand at the end. */
export const Row = ({ title, detail, children }: RowProps) => (
  <li>
    <div>
      <strong>{title}</strong>
      <small>{detail}</small>
    </div>
    {children}
  </li>
);

export type Columns<Value> = Readonly<Record<string, (row: Value) => ComponentChildren>>;

/** A table; on a phone each row is a card. */
export function Table<Value>({ rows, columns }: { readonly rows: readonly Value[]; readonly columns: Columns<Value> }) {
  if (rows.length === 0) return <p class="muted">{t("Nothing here yet.")}</p>;
  return (
    <table>
      <thead>
        <tr>
          {Object.keys(columns).map((name) => (
            <th key={name} scope="col" class={{ [t("Details")]: "wide", [t("When")]: "narrow" }[name]}>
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

/** How the loading of a value has gone so far. */
export interface LoadState {
  /** When the value was last loaded, in Unix seconds. */
  readonly at?: number;
  /** The error code, if the latest attempt failed. */
  readonly failure?: string;
}

interface AgeProps {
  readonly of: LoadState;
  /** Name of the server or chain that is read. Default: this site's server. */
  readonly source?: string;
}

/** Stands in for a reading that has no value yet: a skeleton, or its failure. */
export const Pending = (props: AgeProps) => (props.of.failure === undefined ? <Skeleton /> : <Age {...props} />);

/** Says that a reading has failed, and how old its figures are; empty otherwise. */
export function Age({ of: { at, failure }, source = t("This site’s server") }: AgeProps) {
  if (failure === undefined) return null;
  const time = at && timeText(at);
  return (
    <p class="problem" role="alert">
      {time === undefined
        ? t("{source} is not responding. Retrying automatically.", { source })
        : t("{source} is not responding. Showing data from {time}.", { source, time })}
    </p>
  );
}
