/** Formats a text for a table cell: one line, with escaped bars. */
export function cell(text: string): string {
  return text.replace(/\s+/g, " ").replaceAll("|", "\\|").trim();
}

/** Capitalises the first letter. */
export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

export const code = (text: string): string => `\`${text}\``;

/** Formats a table as one block; none if there are no rows. */
export function table(columns: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const lines = [columns, columns.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`);
  return rows.length === 0 ? [] : [lines.join("\n")];
}

/** Puts a heading before blocks, if there are any. */
export const headed = (heading: string, blocks: readonly string[]): readonly string[] =>
  blocks.length === 0 ? [] : [heading, ...blocks];

/** Returns a type's name as the source has it. */
export const typeName = (type: string): string => type.replaceAll(/\b(struct|enum|contract) /g, "");
