import type { Signal } from "@preact/signals";

interface FieldProps {
  readonly label: string;
  readonly value: Signal<string>;
}

export function TextField({
  label,
  value,
  placeholder,
  isAmount,
}: FieldProps & { readonly placeholder?: string; readonly isAmount?: true }) {
  return (
    <label>
      {label}
      <input
        inputMode={isAmount ? "decimal" : "text"}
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

/** Returns what a half-filled form gives; undefined while it is invalid. */
export function ifValid<Value>(parse: () => Value): Value | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
