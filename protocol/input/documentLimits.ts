import { CST, Lexer, Parser } from "yaml";
import { formatLimit } from "./limits";

// The parser's time and memory grow faster than a document's size with each of these.
const MAX_DEPTH = 64;
const MAX_KEYS = 5_000;
const MAX_TOKENS = 300_000;
const MAX_ALIASES = 200;

/** The tokens that the lexer adds itself, and the spaces. */
const UNCOUNTED: ReadonlySet<unknown> = new Set(["space", "scalar", "doc-mode"]);

const isMap = (token: CST.Token | undefined): token is CST.BlockMap | CST.FlowCollection =>
  token?.type === "block-map" || (token?.type === "flow-collection" && token.start.type === "flow-map-start");

/** Returns the first limit that a YAML or JSON text exceeds, and where. It reads no further than that. */
export function exceededLimit(text: string): { readonly offset: number; readonly message: string } | undefined {
  const parser = new Parser();
  const exceeds = (what: string) => ({ offset: parser.offset, message: `the file exceeds the limit of ${what}.` });
  let tokens = 0;
  let aliases = 0;
  for (const source of new Lexer().lex(text)) {
    for (const document of parser.next(source)) void document;
    const innermost = parser.stack.findLast(CST.isCollection);
    if (!UNCOUNTED.has(CST.tokenType(source))) tokens += 1;
    if (tokens > MAX_TOKENS) return exceeds(`${formatLimit(MAX_TOKENS)} keys, values, punctuation marks and lines`);
    if (CST.tokenType(source) === "alias") aliases += 1;
    if (aliases > MAX_ALIASES) return exceeds(`${MAX_ALIASES} aliases`);
    // The stack also has the document and the value that is being read.
    if (parser.stack.length > MAX_DEPTH + 2) return exceeds(`${MAX_DEPTH} levels of nesting`);
    // The last item may be only a comment.
    if (isMap(innermost) && innermost.items.length > MAX_KEYS + 1) {
      return exceeds(`${formatLimit(MAX_KEYS)} keys at one level`);
    }
  }
  return undefined;
}

/** Returns a message if aliases make a document's value larger than a file may be. An alias can even contain itself. */
export function exceededByAliases(value: unknown): string | undefined {
  let count = 0;
  const fits = (node: unknown, depth: number): boolean => {
    count += 1;
    if (count > MAX_TOKENS || depth > MAX_DEPTH + 1) return false;
    return !(node instanceof Object) || Object.values(node).every((child) => fits(child, depth + 1));
  };
  if (fits(value, 0)) return undefined;
  return `with its aliases expanded, the file exceeds the limit of ${formatLimit(MAX_TOKENS)} values or ${MAX_DEPTH} levels.`;
}
