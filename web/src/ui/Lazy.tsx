import { useSignal } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { t } from "./language";

interface LazyProps<Props> {
  readonly load: () => Promise<ComponentType<Props>>;
  readonly props: Props;
  /** True for a secondary part of a page. It renders nothing while its code is loading or if loading fails. */
  readonly isQuiet?: boolean;
}

/**
 * Cache of loaded components, keyed by their loader function. A revisited page renders immediately, so the browser can
 * restore its scroll position on back navigation.
 */
const loaded = new WeakMap<object, { readonly Page: unknown }>();

/** The loader functions whose code is being downloaded. */
export const loadingParts = new Set<object>();

/** Renders a component whose code is loaded the first time it is shown. */
export function Lazy<Props extends object>({ load, props, isQuiet }: LazyProps<Props>) {
  type Loaded = { readonly Page: ComponentType<Props> };
  const page = useSignal<Loaded | "failed" | undefined>(loaded.get(load) as Loaded | undefined);
  useEffect(() => {
    if (page.value !== undefined) return;
    loadingParts.add(load);
    load()
      .finally(() => loadingParts.delete(load))
      .then(
        (Page) => {
          const result = { Page };
          page.value = result;
          loaded.set(load, result);
        },
        () => {
          page.value = "failed";
        },
      );
  }, []);
  if (isQuiet && typeof page.value !== "object") return null;
  if (page.value === "failed") {
    return (
      <p class="problem" role="alert">
        {t("This page failed to load. Check your connection, then")}{" "}
        <button onClick={() => location.reload()}>{t("try again")}</button>
      </p>
    );
  }
  if (page.value === undefined) return <p class="muted">{t("Loading…")}</p>;
  const { Page } = page.value;
  return <Page {...props} />;
}
