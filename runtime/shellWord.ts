/** Quotes a value, so that a POSIX shell reads it as one word and expands nothing in it. */
export const shellQuoted = (value: string): string => `'${value.replaceAll("'", `'\\''`)}'`;

/** Like {@link shellQuoted}, but leaves a value alone that needs no quotes. */
export const shellWord = (value: string): string => (/^[\w@%+=:,./-]+$/.test(value) ? value : shellQuoted(value));
