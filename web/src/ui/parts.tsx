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
  /** Path of the parent page, which the back arrow links to. */
  readonly back?: string;
}

/** Renders a page's heading, and sets it as the document title. */
export function Title({ text, id, back }: TitleProps) {
  useEffect(() => {
    document.title = `${text} · COS GameNet`;
  }, [text]);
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

/** Tab navigation between related pages. `of` maps each page's path to its label. */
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

/**
 * A small colored status label.
 * @param word Keyword that selects the badge's color in the stylesheet.
 */
export const Badge = ({ word, text }: { readonly word: string; readonly text: string }) => (
  <span class="badge" data-word={word}>
    {text}
  </span>
);

/** Placeholder for text that is still loading. */
export const Skeleton = () => <span class="skeleton" role="img" aria-label={t("Loading…")} />;

/** Empty state message. Its children can offer an action, such as a link to add the first item. */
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

/**
 * An item in a `<ul class="rows">`, such as a balance or an activity entry. Its children are rendered at the end of the
 * row.
 */
export const Row = ({ title, detail, children }: RowProps) => (
  <li>
    <div>
      <strong>{title}</strong>
      <small>{detail}</small>
    </div>
    {children}
  </li>
);

interface CardProps extends RowProps {
  readonly href: string;
  /** An icon or an image. */
  readonly picture: ComponentChildren;
}

/** An item in a `<ul class="cards">`, which is a link as a whole. Its children name the action, such as "Join". */
export const Card = ({ href, picture, title, detail, children }: CardProps) => (
  <li>
    <a href={href}>
      <span class="card-picture">{picture}</span>
      <span class="card-text">
        <strong>{title}</strong>
        <small>{detail}</small>
      </span>
      {children && <span class="button">{children}</span>}
    </a>
  </li>
);

export type Columns<Value> = Readonly<Record<string, (row: Value) => ComponentChildren>>;

/** A data table. On a phone, each row is displayed as a card. */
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

/** The loading state of a query. */
export interface LoadState {
  /** When the value was last loaded, in Unix seconds. */
  readonly at?: number;
  /** The error code, if the latest attempt failed. */
  readonly failure?: string;
}

interface AgeProps {
  readonly of: LoadState;
  /** Name of the server or chain being queried. Defaults to this site's server. */
  readonly source?: string;
}

/**
 * Placeholder for a query that has no value yet. It shows a loading skeleton, or an error message if the query failed.
 */
export const Pending = (props: AgeProps) => (props.of.failure === undefined ? <Skeleton /> : <Age {...props} />);

/**
 * If a query's latest attempt failed, shows an error with the time of the data that is still displayed. Otherwise,
 * renders nothing.
 */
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
