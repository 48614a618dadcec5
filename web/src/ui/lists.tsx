import type { Signal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import { t } from "./language";
import { Age, Pending, type LoadState } from "./parts";

interface Listed extends LoadState {
  readonly value?: { readonly rows: readonly unknown[]; readonly next?: string | undefined };
}

/** Stands above a list, and says if it is loading, has failed or is empty. */
export function ListState({ of }: { readonly of: Listed }) {
  if (of.value === undefined) return <Pending of={of} />;
  return (
    <>
      <Age of={of} />
      {of.value.rows.length === 0 && !of.value.next && <p class="muted">{t("Nothing here yet.")}</p>}
    </>
  );
}

/** Returns the query for the page of a list that the URL names. */
export function usePageQuery(): string {
  const { before } = useLocation().query;
  return before ? `?before=${encodeURIComponent(before)}` : "";
}

export const NextPage = ({ next }: { readonly next: string | undefined }) =>
  next === undefined ? null : <a href={`${location.pathname}?before=${next}`}>{t("Next page")}</a>;

/** The button that turns to the next page of a list, and from its last page to the first. */
export const Pager = ({ before, next }: { readonly before: Signal<string>; readonly next: string | undefined }) =>
  next || before.value ? (
    <button onClick={() => (before.value = next ? `&before=${next}` : "")}>
      {next ? t("Show older") : t("Show latest")}
    </button>
  ) : null;
