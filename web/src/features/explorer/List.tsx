import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Page } from "../../../../protocol/api/indexerApi";
import { Read } from "./parts";
import { Section, Table, type Columns } from "../../ui/parts";
import { t } from "../../ui/language";

interface ListProps<Row> {
  readonly title: string;
  readonly path: string;
  readonly columns: Columns<Row>;
  /** Returns a row's unique key. Set it for a list to which new rows are added at the top. */
  readonly keyOf?: (row: Row) => string;
  /** If true, nothing is rendered when the list is empty. */
  readonly isOptional?: boolean;
}

const withParameter = (path: string, parameter: string): string =>
  `${path}${path.includes("?") ? "&" : "?"}${parameter}`;

/**
 * A paginated list from the indexer's API. The page cursor is stored in a URL query parameter whose name is made of the
 * letters in the list's path.
 */
export function List<Row>(props: ListProps<Row>) {
  const name = props.path.replace(/0x\w+|[^a-z]/g, "");
  const { query } = useLocation();
  const before = query[name] ?? null;
  const path = before === null ? props.path : withParameter(props.path, `before=${encodeURIComponent(before)}`);
  const linkTo = (next?: string): string => {
    const parameters = new URLSearchParams(query);
    if (next === undefined) parameters.delete(name);
    else parameters.set(name, next);
    return `${location.pathname}?${parameters}`;
  };
  return (
    <Read<Page<Row>> path={path}>
      {(page) =>
        (page.rows.length > 0 || props.isOptional !== true) && (
          <Rows {...props} path={path} page={page} linkTo={linkTo} isFirst={before === null} />
        )
      }
    </Read>
  );
}

interface RowsProps<Row> extends ListProps<Row> {
  readonly page: Page<Row>;
  readonly linkTo: (next?: string) => string;
  readonly isFirst: boolean;
}

function Rows<Row>({ title, path, columns, keyOf, page, linkTo, isFirst }: RowsProps<Row>) {
  const box = useRef<HTMLDivElement>(null);
  const shown = useRef(page);
  const wanted = useSignal(page);
  // Hold back new rows while the user has scrolled into the list, hovers over it or has focused it.
  const isInUse =
    box.current !== null &&
    (box.current.getBoundingClientRect().top < 0 ||
      box.current.querySelector("tbody:hover, tbody:focus-within") !== null);
  const topOf = ({ rows: [first] }: Page<Row>) => first && keyOf?.(first);
  const isHeld = wanted.value !== page && isInUse && topOf(page) !== topOf(shown.current);
  if (!isHeld) shown.current = page;
  const rows = shown.current.rows.map((row) => (keyOf && page.rows.find((each) => keyOf(each) === keyOf(row))) ?? row);
  const showNewRows = (): void => {
    wanted.value = page;
    box.current?.scrollIntoView();
  };
  return (
    <Section title={title}>
      <div ref={box}>
        <div class="news">
          {isHeld && (
            <button class="primary" onClick={showNewRows}>
              {t("Show newer")}
            </button>
          )}
        </div>
        <Table rows={rows} columns={columns} />
      </div>
      <p class="paging">
        {!isFirst && <a href={linkTo()}>{t("Newest")}</a>}
        {shown.current.next !== undefined && <a href={linkTo(shown.current.next)}>{t("Older")}</a>}
        {rows.length > 0 && (
          <a href={`/api${withParameter(path, "format=csv")}`} download={`${title}.csv`}>
            {page.next === undefined ? "CSV" : t("CSV (up to 1,000 rows)")}
          </a>
        )}
      </p>
    </Section>
  );
}
