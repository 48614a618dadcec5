/** Translations by message ID. As in gettext, a message's ID is its English text. */
type Messages = Readonly<Record<string, string>>;

/** The current locale and its translations, which come from the `zh.json` of each feature. */
export const i18n = { locale: "en-GB", messages: {} as Messages };

export function setLanguage(locale: string, messages: Messages): void {
  i18n.locale = locale;
  i18n.messages = messages;
}

/**
 * Removes spaces between Chinese characters. Chinese translations put spaces around placeholders, which is correct if
 * the value is Latin text but not if it is Chinese.
 */
export const withoutGaps = (text: string): string => text.replace(/(\p{sc=Han}) (?=\p{sc=Han})/gu, "$1");

/** Translates a message and fills in its placeholders, such as `{name}`. */
export function t(text: string, values: Readonly<Record<string, unknown>> = {}): string {
  const message = Object.hasOwn(i18n.messages, text) ? (i18n.messages[text] as string) : text;
  return withoutGaps(message.replace(/\{(\w+)\}/g, (_placeholder, name: string) => `${values[name] ?? ""}`));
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
