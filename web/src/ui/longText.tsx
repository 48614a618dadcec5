import { useSignal } from "@preact/signals";
import { shorten } from "../../../protocol/shorten";
import { t } from "./language";

interface LongTextProps {
  readonly text: string;
  /** The number of characters to show at first. */
  readonly max: number;
  readonly class?: string;
}

/** Shows a text that a user wrote. A long one is shortened, and a button shows the rest. */
export function LongText({ text, max, ...attributes }: LongTextProps) {
  const isExpanded = useSignal(false);
  const shown = isExpanded.value ? text : shorten(text, max);
  const toggle = (): void => {
    isExpanded.value = !isExpanded.value;
  };
  return (
    <>
      <bdi {...attributes}>{shown}</bdi>
      {text.length > max && (
        <button type="button" aria-expanded={isExpanded.value} onClick={toggle}>
          {isExpanded.value ? t("Show less") : t("Show full text")}
        </button>
      )}
    </>
  );
}

/**
 * Keeps a form from being submitted while a field's text is too long, and makes the browser say why. Call it on each
 * input. The `maxLength` attribute would cut off pasted text without a word.
 */
export function limitLength(field: HTMLInputElement, max: number): void {
  const excess = field.value.length - max;
  field.setCustomValidity(excess > 0 ? t("This text is too long. Characters to remove: {excess}.", { excess }) : "");
}
