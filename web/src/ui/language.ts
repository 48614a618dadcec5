import { setupI18n, type Messages } from "@lingui/core";

/**
 * The Lingui instance. As in gettext, a message's ID is its English text, and each feature's `zh.json` holds the
 * Chinese translations. Only the `{name}` placeholder of ICU syntax is supported, so that the app does not need to load
 * the ICU parser.
 */
export const i18n = setupI18n({ locale: "en-GB", messages: { "en-GB": {} } }).setMessagesCompiler((text) =>
  text.split(/\{(\w+)\}/).map((part, at) => (at % 2 === 0 ? part : [part])),
);

export const setLanguage = (locale: string, messages: Messages): void => i18n.loadAndActivate({ locale, messages });

/**
 * Removes spaces between Chinese characters. Chinese translations put spaces around placeholders, which is correct if
 * the value is Latin text but not if it is Chinese.
 */
export const withoutGaps = (text: string): string => text.replace(/(\p{sc=Han}) (?=\p{sc=Han})/gu, "$1");

/**
 * Translates a message and fills in its placeholders. Backslashes in the values are masked during translation, because
 * Lingui would otherwise interpret them as escape sequences.
 */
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

/** Like `t`, but placeholders can be filled with elements such as links. Returns an array of strings and elements. */
export function rich<Part>(text: string, parts: Readonly<Record<string, Part>>): (string | Part | undefined)[] {
  const marks = Object.fromEntries(Object.keys(parts).map((name) => [name, `\0${name}\0`]));
  return t(text, marks)
    .split("\0")
    .map((part, at) => (at % 2 === 0 ? part : parts[part]));
}

/** Marks a table of messages as translatable without translating them. They are passed to `t` where they are used. */
export const untranslated = <Table extends Readonly<Record<string, string>>>(table: Table): Table => table;
