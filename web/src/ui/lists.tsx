import type { Signal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import { t } from "./language";
import { Age, Pending, type LoadState } from "./parts";

interface Listed extends LoadState {
  readonly value?: { readonly rows: readonly unknown[]; readonly next?: string | undefined };
}

/** Shows whether a list is loading, has failed to load or is empty. Render it above the list. */
export function ListState({ of }: { readonly of: Listed }) {
  if (of.value === undefined) return <Pending of={of} />;
  return (
    <>
      <Age of={of} />
      {of.value.rows.length === 0 && !of.value.next && <p class="muted">{t("Nothing here yet.")}</p>}
    </>
  );
}

/**
 * Returns the pagination query string for the `before` cursor in the current URL, or an empty string on the first page.
 */
export function usePageQuery(): string {
  const { before } = useLocation().query;
  return before ? `?before=${encodeURIComponent(before)}` : "";
}

export const NextPage = ({ next }: { readonly next: string | undefined }) =>
  next === undefined ? null : <a href={`${location.pathname}?before=${next}`}>{t("Next page")}</a>;

/** Pagination button that goes to the next page of a list, or from the last page back to the first. */
export const Pager = ({ before, next }: { readonly before: Signal<string>; readonly next: string | undefined }) =>
  next || before.value ? (
    <button
      onClick={() => {
        before.value = next ? `&before=${next}` : "";
      }}
    >
      {next ? t("Show older") : t("Show latest")}
    </button>
  ) : null;
