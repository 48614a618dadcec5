import { useSignal } from "@preact/signals";
import { t } from "../../../ui/language";
import { Glyph } from "../board/Glyph";

/**
 * A message among a `Stage`'s notices. It lies over the bar, so the player can dismiss it until its text changes.
 * @param isProblem True for a failure, which screen readers announce at once.
 */
export function Notice({
  text,
  isProblem = false,
}: {
  readonly text: string | undefined;
  readonly isProblem?: boolean;
}) {
  const dismissed = useSignal<string | undefined>(undefined);
  if (text === undefined) dismissed.value = undefined;
  if (text === dismissed.value) return null;
  const dismiss = (): void => {
    dismissed.value = text;
  };
  return (
    <div key={text} class="table-notice">
      <p class={isProblem ? "problem" : ""} role={isProblem ? "alert" : "status"}>
        {text}
      </p>
      <button class="round" aria-label={t("Dismiss")} onClick={dismiss}>
        <Glyph name="close" />
      </button>
    </div>
  );
}
