import { useSignal } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";

interface LazyProps<Props> {
  readonly load: () => Promise<ComponentType<Props>>;
  readonly props: Props;
}

/** A page whose code is loaded when it is first shown. */
export function Lazy<Props extends object>({ load, props }: LazyProps<Props>) {
  const page = useSignal<{ readonly Page: ComponentType<Props> } | "failed" | undefined>(undefined);
  useEffect(() => {
    load().then(
      (Page) => (page.value = { Page }),
      () => (page.value = "failed"),
    );
  }, []);
  if (page.value === "failed") {
    return (
      <p class="problem" role="alert">
        This page did not load. Check your connection, then <button onClick={() => location.reload()}>try again</button>
      </p>
    );
  }
  if (page.value === undefined) return <p class="muted">Loading…</p>;
  const { Page } = page.value;
  return <Page {...props} />;
}
