import { setupI18n, type Messages } from "@lingui/core";

/**
 * A text's id is its English wording, as in gettext; each feature's `zh.json` has the Chinese one. Of ICU's syntax only
 * `{name}` is used, so that no page loads its parser.
 */
export const i18n = setupI18n({ locale: "en-GB", messages: { "en-GB": {} } }).setMessagesCompiler((text) =>
  text.split(/\{(\w+)\}/).map((part, at) => (at % 2 === 0 ? part : [part])),
);

export const setLanguage = (locale: string, messages: Messages): void => i18n.loadAndActivate({ locale, messages });

/** Chinese has spaces around a Latin name, and none around a Chinese word in its place. */
export const withoutGaps = (text: string): string => text.replace(/(\p{sc=Han}) (?=\p{sc=Han})/gu, "$1");

/** Translates a text, and fills in its placeholders. Lingui would decode an escape in a value, so it sees no backslash. */
export function t(text: string, values: Readonly<Record<string, unknown>> = {}): string {
  const hidden = Object.entries(values).map(([name, value]) => [name, `${value ?? ""}`.replaceAll("\\", "\uffff")]);
  return withoutGaps(i18n._(text, Object.fromEntries(hidden))).replaceAll("\uffff", "\\");
}

/**
 * Translates a text that depends on a number, and fills in `{count}` with that number. Only the plural form is a key in
 * `zh.json`, because Chinese has a single form.
 */
export function plural(
  count: bigint | number,
  one: string,
  other: string,
  values: Readonly<Record<string, unknown>> = {},
): string {
  const isOne = new Intl.PluralRules(i18n.locale).select(Number(count)) === "one";
  return t(isOne ? one : other, { count: count.toLocaleString(i18n.locale), ...values });
}

/** Like `t`, for a sentence with elements in it. */
export function rich<Part>(text: string, parts: Readonly<Record<string, Part>>): (string | Part | undefined)[] {
  const marks = Object.fromEntries(Object.keys(parts).map((name) => [name, `\0${name}\0`]));
  return t(text, marks)
    .split("\0")
    .map((part, at) => (at % 2 === 0 ? part : parts[part]));
}

/** Marks a table of texts that are translated where they are used. */
export const untranslated = <Table extends Readonly<Record<string, string>>>(table: Table): Table => table;
