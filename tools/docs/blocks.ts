/** Formats text for a Markdown table cell by joining it into one line and escaping pipe characters. */
export function cell(text: string): string {
  return text.replace(/\s+/g, " ").replaceAll("|", "\\|").trim();
}

/** Capitalises the first letter. */
export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

export const code = (text: string): string => `\`${text}\``;

/** Formats a Markdown table as a single block. Returns an empty list if there are no rows. */
export function table(columns: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const lines = [columns, columns.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`);
  return rows.length === 0 ? [] : [lines.join("\n")];
}

/** Puts a heading before blocks, if there are any. */
export const headed = (heading: string, blocks: readonly string[]): readonly string[] =>
  blocks.length === 0 ? [] : [heading, ...blocks];

/**
 * Returns a type's name as it is written in Solidity source, without the compiler's `struct`, `enum` or `contract`
 * prefix.
 */
export const typeName = (type: string): string => type.replaceAll(/\b(struct|enum|contract) /g, "");

/** Formats text as a fenced code block. */
export const fenced = (language: string, text: string): string => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;

/** Joins Markdown blocks, such as headings, paragraphs and tables, into a page. */
export const pageOf = (blocks: readonly string[]): string => `${blocks.join("\n\n")}\n`;

/** The text of generated pages, keyed by their paths relative to `docs/reference`. */
export type Pages = ReadonlyMap<string, string>;
