import { parse } from "yaml";

export const WIDTH = 120;
/** Matches text that needs no quotes inside brackets, unless YAML reads it as another type. */
const PLAIN = /^[a-z\d][\w ./<>@:-]*$/i;

export const indent = (lines: readonly string[]): readonly string[] => lines.map((line) => line && `  ${line}`);

/** Formats a value on one line. */
export function inline(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inline).join(", ")}]`;
  if (typeof value === "string") return PLAIN.test(value) && parse(value) === value ? value : JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  const entries = Object.entries(value).map(([key, each]) => `${key}: ${inline(each)}`);
  return entries.length === 0 ? "{}" : `{ ${entries.join(", ")} }`;
}

/** Formats a key with its value. If that does not fit into `width`, each entry of the value gets its own line. */
export function entry(key: string, value: unknown, width: number): readonly string[] {
  const line = `${key}: ${inline(value)}`;
  if (line.length <= width || typeof value !== "object" || value === null) return [line];
  const entries = Array.isArray(value)
    ? value.map((each) => `- ${inline(each)}`)
    : Object.entries(value).map(([name, each]) => `${name}: ${inline(each)}`);
  return [`${key}:`, ...indent(entries)];
}

/** Formats text as a comment. A line break starts a new paragraph, and the lines of a list item are indented. */
export function comment(text: string, width: number): readonly string[] {
  return text.split("\n").flatMap((paragraph, at) => [...(at === 0 ? [] : ["#"]), ...wrap(paragraph, width)]);
}

function wrap(paragraph: string, width: number): readonly string[] {
  const [bullet = ""] = /^ *- /.exec(paragraph) ?? [];
  const continued = `#${" ".repeat(bullet.length)}`;
  const lines: string[] = [];
  let line = "#";
  for (const word of paragraph.split(" ")) {
    if (line.length + word.length >= width) {
      lines.push(line);
      line = continued;
    }
    line += ` ${word}`;
  }
  return [...lines, line];
}
