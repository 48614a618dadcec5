import type { Node } from "solidity-ast/node";

/** The parsed NatSpec comment of a definition. */
export interface Natspec {
  readonly title: string;
  /** Paragraphs of `@notice`, then of `@dev`. */
  readonly text: readonly string[];
  readonly params: ReadonlyMap<string, string>;
  /** The texts of the `@return` tags, in order. The text for a named return value starts with its name. */
  readonly returns: readonly string[];
}

/** Splits a NatSpec comment into pairs of tag and text. Any text before the first tag is treated as `@notice`. */
function tagged(comment: string): readonly (readonly [string, string])[] {
  const lines = comment.split("\n").map((line) => line.trim());
  const entries: [string, string[]][] = [["notice", []]];
  for (const line of lines) {
    const tag = /^@([\w:-]+)\s*(.*)$/.exec(line);
    if (tag !== null) entries.push([tag[1] ?? "", [tag[2] ?? ""]]);
    else entries[entries.length - 1]?.[1].push(line);
  }
  return entries.map(([tag, text]) => [tag, text.join(" ").trim()] as const).filter(([, text]) => text !== "");
}

export function natspecOf(node: Node | undefined): Natspec {
  const comment = node !== undefined && "documentation" in node ? node.documentation : undefined;
  const tags = tagged((typeof comment === "string" ? comment : comment?.text) ?? "");
  const all = (tag: string): readonly string[] => tags.filter(([name]) => name === tag).map(([, text]) => text);
  return {
    title: all("title").join(" "),
    text: [...all("notice"), ...all("dev")],
    params: new Map(
      all("param").map((text) => {
        const [name = "", ...words] = text.split(" ");
        return [name, words.join(" ").trim()] as const;
      }),
    ),
    returns: all("return"),
  };
}

export function saysSomething({ title, text, params, returns }: Natspec): boolean {
  return title !== "" || text.length + params.size + returns.length > 0;
}

/**
 * Returns true if a comment has a tag in the middle of a line. The compiler treats such a tag as part of the previous
 * tag's text.
 */
export function hidesATag({ text, params, returns }: Natspec): boolean {
  return [...text, ...params.values(), ...returns].some((words) => / @(param|return|dev|notice) /.test(words));
}
