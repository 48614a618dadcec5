import type { Signal } from "@preact/signals";
import { balanceText, exactAmount, type Unit } from "./text";
import { t } from "./language";

interface FieldProps<Value = string> {
  readonly label: string;
  readonly value: Signal<Value>;
}

/** Returns the attributes that bind an input's value to a signal. */
const boundTo = (value: Signal<string>) => ({
  value: value.value,
  onInput: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) => {
    value.value = currentTarget.value;
  },
});

export function TextField({ label, value, placeholder }: FieldProps & { readonly placeholder?: string }) {
  return (
    <label>
      {label}
      <input
        autocomplete="off"
        autocapitalize="none"
        spellcheck={false}
        placeholder={placeholder}
        {...boundTo(value)}
      />
    </label>
  );
}

/**
 * A multi-line text field. Autocomplete and spell checking are disabled, so the browser neither stores the text nor
 * sends it to a spelling service.
 */
export const TextArea = ({ label, value, rows = 3 }: FieldProps & { readonly rows?: number }) => (
  <label>
    {label}
    <textarea rows={rows} autocomplete="off" autocapitalize="none" spellcheck={false} {...boundTo(value)} />
  </label>
);

export const DecimalField = ({ label, value, placeholder = "0" }: FieldProps & { readonly placeholder?: string }) => (
  <label>
    {label}
    <input inputMode="decimal" autocomplete="off" placeholder={placeholder} {...boundTo(value)} />
  </label>
);

export const DayField = ({ label, value }: FieldProps) => (
  <label>
    {label}
    <input type="date" {...boundTo(value)} />
  </label>
);

export const FileField = ({ label, value }: FieldProps<File | undefined>) => (
  <label>
    {label}
    <input
      type="file"
      onChange={({ currentTarget }) => {
        value.value = currentTarget.files?.[0];
      }}
    />
  </label>
);

export const CheckField = ({ label, value }: FieldProps<boolean>) => (
  <label class="check">
    <input
      type="checkbox"
      checked={value.value}
      onChange={({ currentTarget }) => {
        value.value = currentTarget.checked;
      }}
    />
    {label}
  </label>
);

interface AmountProps extends FieldProps {
  readonly unit: Unit;
  /** The balance that the amount is taken from. For a payment on a chain, it comes from `useSpendable`. */
  readonly held?: bigint | undefined;
  /** The amount that the Max button fills in. Defaults to the balance. */
  readonly max?: bigint | undefined;
}

/** An amount input that also shows the user's balance and a Max button. */
export function AmountField({ label, value, unit, held, max = held }: AmountProps) {
  const amount = held === undefined ? undefined : balanceText(held, unit);
  return (
    <div class="amount-field">
      <DecimalField label={label} value={value} />
      <small key={amount}>{amount && t("Balance: {amount}", { amount })}</small>
      <button
        type="button"
        disabled={!max}
        onClick={() => {
          value.value = exactAmount(max ?? 0n, unit);
        }}
      >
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
      <select
        value={value.value}
        onChange={({ currentTarget }) => {
          value.value = currentTarget.value;
        }}
      >
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Renders labels and their values as a description list. */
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
