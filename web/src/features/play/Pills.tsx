import "./play.css";
import type { Signal } from "@preact/signals";

interface PillsProps {
  readonly label: string;
  readonly value: Signal<string>;
  /** The option to show as selected. Defaults to the current value of `value`. */
  readonly selected?: string | undefined;
  readonly of: readonly (readonly [value: string, label: string])[];
}

/** A row of radio buttons. */
export const Pills = ({ label, value, selected = value.value, of }: PillsProps) => (
  <div class="pills" role="radiogroup" aria-label={label}>
    <small>{label}</small>
    {of.map(([each, text]) => (
      <label key={each}>
        <input
          type="radio"
          name={label}
          checked={each === selected}
          onChange={() => {
            value.value = each;
          }}
        />
        <span key={text}>{text}</span>
      </label>
    ))}
  </div>
);
