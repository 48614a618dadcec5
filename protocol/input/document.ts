import {
  LineCounter,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseDocument as parseYaml,
  visit,
  type Document,
  type SchemaOptions,
} from "yaml";
import * as z from "zod";
import { counted } from "../counted";
import { exceededByAliases, exceededLimit } from "./documentLimits";
import { InputError, tryParse } from "./inputError";
import { schemaProblems, type KeyPath } from "./schemaProblems";
import { cleanText, requireDecoded } from "./text";
import { typedValues } from "./typedValues";
import { withLineFeeds } from "./lines";

/**
 * In `yaml`, the schema decides whether a value is a number, a boolean or text. In `yaml-text`, every value stays text,
 * even an empty one.
 */
export type DocumentFormat = "yaml" | "yaml-text" | "json";

const OPTIONS: Readonly<Record<DocumentFormat, SchemaOptions>> = {
  yaml: { schema: "failsafe", customTags: ["null"] },
  "yaml-text": { schema: "failsafe" },
  json: { schema: "json" },
};

/** Matches a line's indentation, its list markers and its key with the spaces after them, if it has a no-break space. */
const LINE_START = /^(?=.*\u00a0)[ \u00a0-]*(?:[\w"']+:[ \u00a0]+)?/gm;

const SYNTAX_ADVICE = {
  YAML: "Check the indentation, and put quotes around values with special characters.",
  JSON: "Check its commas, brackets and double quotes. JSON has no comments.",
} as const;

/** The number of problems that an error lists, and the length at which it cuts off a key. */
const MAX_PROBLEMS = 10;
const MAX_KEY_LENGTH = 80;

const BACKSLASH = "in double quotes, a backslash starts an escape. Write a path with / instead.";
/** Matches a path such as `keys\new.json`, in which an escape has become a control character. */
const ESCAPED_PATH = /^(?=.*\p{Cc})[\w./:\\\p{Cc}-]+\.[a-z]{2,8}$/su;

export interface DocumentProblem {
  /** Starts at 1. For a key that is missing, it is the line of the nearest parent. */
  readonly line: number;
  /** The keys that lead to the value, joined with points. It is empty for a problem of the whole document. */
  readonly path: string;
  readonly message: string;
}

/** Formats a problem as `line 3: key: message`. */
export const describeProblem = ({ line, path, message }: DocumentProblem): string =>
  `line ${line}: ${path === "" ? "" : `${path}: `}${message}`;

/** Lists the first problems of a document. It quotes no value, because a document may contain secrets. */
export class DocumentError extends Error {
  override readonly name = "DocumentError";

  readonly problems: readonly DocumentProblem[];

  /** @param count The number of all problems, if `found` has only the first ones. */
  constructor(found: readonly DocumentProblem[], count = found.length) {
    const message = `and ${counted(count - MAX_PROBLEMS, "more problem")}.`;
    const rest = found.slice(MAX_PROBLEMS, MAX_PROBLEMS + 1).map(({ line }) => ({ line, path: "", message }));
    const problems = [...found.slice(0, MAX_PROBLEMS), ...rest];
    super(problems.map(describeProblem).join("\n"));
    this.problems = problems;
  }
}

/** Hides a key that is not a plain name. A missing space or colon can turn a URL or a private key into a key. */
export function printableKey(key: PropertyKey): string {
  const name = cleanText(String(key));
  if (!/^[\p{L}\p{N}_$ .-]*$/u.test(name) || /[\da-f]{41}/i.test(name)) return "(hidden)";
  return name.length > MAX_KEY_LENGTH ? `${name.slice(0, MAX_KEY_LENGTH)}…` : name;
}

function decodingProblem(text: string, line: number): readonly DocumentProblem[] {
  const result = tryParse(() => requireDecoded(text));
  return result instanceof InputError ? [{ line, path: "", message: result.message }] : [];
}

/** A parsed document that knows the line of each value. */
class Source {
  private readonly lines = new LineCounter();
  private readonly text: string;
  readonly document: Document;

  constructor(
    text: string,
    private readonly format: DocumentFormat,
  ) {
    // Text that is pasted from a web page often has no-break spaces in its indentation and after its keys.
    this.text = withLineFeeds(text).replace(LINE_START, (start) => start.replaceAll("\u00a0", " "));
    const exceeded = exceededLimit(this.text);
    if (exceeded !== undefined) {
      const line = this.text.slice(0, exceeded.offset).split("\n").length;
      throw new DocumentError([{ line, path: "", message: exceeded.message }]);
    }
    this.document = parseYaml(this.text, { ...OPTIONS[format], lineCounter: this.lines, logLevel: "error" });
  }

  /** Returns the document's value, which is an empty object for an empty file. */
  value(): unknown {
    this.requireSyntax();
    const problems: DocumentProblem[] = [];
    visit(this.document, {
      Scalar: (_key, node) => {
        const source = node.source ?? "";
        const line = this.lineAt(node.range?.[0]);
        problems.push(...decodingProblem(source, line));
        if (node.type === "QUOTE_DOUBLE" && ESCAPED_PATH.test(source)) {
          problems.push({ line, path: "", message: BACKSLASH });
        }
        if (typeof node.value === "number" && isChangedAsNumber(source)) node.value = source;
      },
    });
    if (problems.length > 0) throw new DocumentError(problems);
    const value = this.resolved();
    const exceeded = exceededByAliases(value);
    if (exceeded !== undefined) throw this.aliasError(exceeded);
    return value;
  }

  private resolved(): unknown {
    try {
      return this.document.toJS({ maxAliasCount: -1 }) || {};
    } catch {
      throw this.aliasError(`not YAML: an alias, which starts with *, cannot be resolved. ${SYNTAX_ADVICE.YAML}`);
    }
  }

  private aliasError(message: string): DocumentError {
    return new DocumentError([{ line: this.lineAt(this.text.search(/[:-] +\*|\[\*/)), path: "", message }]);
  }

  /** Returns the line of the last key of `path` that the document has. */
  lineOf(path: KeyPath): number {
    return this.lineAt(this.find(path).offset);
  }

  /** Returns the digits that follow the unquoted number at `path` and a comma without a space. */
  digitsAfter(path: KeyPath): string | undefined {
    const { node } = this.find(path);
    if (!isScalar(node) || node.type !== "PLAIN" || !mayBeNumber(node.source ?? "")) return undefined;
    return /^,-?(\d+)/.exec(this.text.slice(node.range?.[1]))?.[1];
  }

  /** Follows `path` as far as the document has it, and returns the value there and the start of its key. */
  private find(path: KeyPath): { readonly node: unknown; readonly offset: number | undefined } {
    let node: unknown = this.document.contents;
    let offset = this.document.contents?.range?.[0];
    for (const key of path) {
      const pairs = isMap(node) ? node.items : [];
      const pair = pairs.find((each) => isScalar(each.key) && String(each.key.value) === String(key));
      const start: unknown = isSeq(node) ? node.items[Number(key)] : pair?.key;
      if (!isNode(start)) break;
      offset = start.range?.[0];
      node = pair === undefined ? start : pair.value;
    }
    return { node, offset };
  }

  /** The parser's own messages quote the text, so an error gives only the kind of fault and its position. */
  private requireSyntax(): void {
    const [error] = this.document.errors;
    if (error === undefined) return;
    const { line, col } = this.lines.linePos(error.pos[0]);
    // In another encoding, a part of a character can look like a quote or a backslash.
    const earlier = this.text.split("\n", line).map((text) => text.replace(/(^|\s)#.*/, ""));
    const undecoded = earlier.flatMap((text, at) => decodingProblem(text, at + 1)).slice(0, 1);
    if (undecoded.length > 0) throw new DocumentError(undecoded);
    if (error.code === "BAD_DQ_ESCAPE") throw new DocumentError([{ line, path: "", message: BACKSLASH }]);
    const language = this.format === "json" ? "JSON" : "YAML";
    const fault =
      error.code === "TAG_RESOLVE_FAILED" ? "unexpected text" : error.code.toLowerCase().replaceAll("_", " ");
    const message =
      error.code === "DUPLICATE_KEY"
        ? "duplicate key. Remove one of its two values."
        : `not ${language}: ${fault} at column ${col}. ${SYNTAX_ADVICE[language]}`;
    throw new DocumentError([{ line, path: "", message }]);
  }

  private lineAt(offset = 0): number {
    return this.lines.linePos(Math.max(0, offset)).line;
  }
}

/** Returns true for digits and points, unless they form an IP address. */
function mayBeNumber(source: string): boolean {
  return /^-?\d[\d.]*$/.test(source) && !z.regexes.ipv4.test(source);
}

/** Returns true for an address or a hash, and for a number with more digits than a JavaScript number keeps. */
function isChangedAsNumber(source: string): boolean {
  const significant = source.replace(/\D/g, "").replace(/^0+/, "");
  return /^0[xo]/.test(source) || (significant.length > 15 && String(Number(source)) !== source);
}

/**
 * Returns the value of JSON that is exactly as a program formatted it, which therefore has no duplicate key and no
 * rounded number. This takes a hundredth of the time of the YAML parser.
 */
function untouchedJson(text: string): object | undefined {
  try {
    const value: unknown = JSON.parse(requireDecoded(text));
    const isUntouched = [0, 2].some((indent) => JSON.stringify(value, undefined, indent) === text.trimEnd());
    return isUntouched && value instanceof Object ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the syntax tree of YAML that may be invalid. Its values are text, so they are written back as they were. */
export const yamlTree = (text: string): Document => new Source(text, "yaml-text").document;

/** Returns the line of the last key of `path` that a YAML document has, or undefined if it lacks even the first. */
export function lineOfKey(text: string, path: readonly string[]): number | undefined {
  const source = new Source(text, "yaml-text");
  return source.document.has(path[0]) ? source.lineOf(path) : undefined;
}

/**
 * Parses a YAML or JSON document that people write. Use `strictObject` at every level of its schema.
 * @throws DocumentError
 */
export function parseDocument<Schema extends z.ZodType>(
  text: string,
  schema: Schema,
  format: DocumentFormat,
): z.output<Schema> {
  const untouched = format === "json" ? untouchedJson(text) : undefined;
  const quick = untouched && schema.safeParse(untouched);
  if (quick?.success) return quick.data;
  const source = new Source(text, format);
  const written = source.value();
  const { value, problems: unread } =
    format === "yaml"
      ? typedValues(schema, written, (path) => source.digitsAfter(path))
      : { value: written, problems: [] };
  const result = schemaProblems(schema, value);
  if ("value" in result && unread.length === 0) return result.value;
  // A parser explains a text that it cannot read better than the schema, which only expects another type.
  const explained = new Set(unread.map(({ path }) => path.join()));
  const invalid = "value" in result ? [] : result.problems.filter(({ path }) => !explained.has(path.join()));
  const all = [...unread, ...invalid];
  const problems = all.slice(0, MAX_PROBLEMS + 1).map(({ path, message }) => ({
    line: source.lineOf(path),
    path: path.map(printableKey).join("."),
    message,
  }));
  throw new DocumentError(problems, all.length);
}
