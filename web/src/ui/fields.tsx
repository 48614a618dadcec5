import type { Signal } from "@preact/signals";
import { amountText, exactAmount, type Unit } from "./text";
import { t } from "./language";

interface FieldProps {
  readonly label: string;
  readonly value: Signal<string>;
}

export function TextField({ label, value, placeholder }: FieldProps & { readonly placeholder?: string }) {
  return (
    <label>
      {label}
      <input
        autocomplete="off"
        autocapitalize="none"
        spellcheck={false}
        placeholder={placeholder}
        value={value.value}
        onInput={({ currentTarget }) => (value.value = currentTarget.value)}
      />
    </label>
  );
}

interface AmountProps extends FieldProps {
  readonly unit: Unit;
  /** The balance; undefined while it is not known. */
  readonly held: bigint | undefined;
  /** The amount that Max fills in. Default: the balance. */
  readonly most?: bigint | undefined;
}

/** A field for an amount, with the balance that stays in sight, and Max. */
export function AmountField({ label, value, unit, held, most = held }: AmountProps) {
  const amount = held === undefined ? undefined : amountText(held, unit);
  return (
    <div class="amount-field">
      <label>
        {label}
        <input
          inputMode="decimal"
          autocomplete="off"
          placeholder="0"
          value={value.value}
          onInput={({ currentTarget }) => (value.value = currentTarget.value)}
        />
      </label>
      <small key={amount}>{amount && t("You have {amount}", { amount })}</small>
      <button type="button" disabled={!most} onClick={() => (value.value = exactAmount(most ?? 0n, unit))}>
        {t("Max")}
      </button>
    </div>
  );
}

export function SelectField({
  label,
  value,
  options,
}: FieldProps & { readonly options: readonly (readonly [value: string, text: string])[] }) {
  return (
    <label>
      {label}
      <select value={value.value} onChange={({ currentTarget }) => (value.value = currentTarget.value)}>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Shows values by their names. */
export function Terms({ of }: { readonly of: Readonly<Record<string, string>> }) {
  return (
    <dl class="terms">
      {Object.entries(of).map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd key={value}>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
