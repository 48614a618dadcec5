import { JSONParser, TokenType } from "@streamparser/json";
import { decodeChunks } from "../../protocol/input/decodeText";
import { formatLimit } from "../../protocol/input/limits";
import { requireDecoded } from "../../protocol/input/text";
import type { AirdropEntry } from "../../protocol/token/airdrop";
import { createKeccak256 } from "../../sdk/rules/engine/keccak256";
import { userFileChunks } from "../../sdk/store/userFile";
import { AirdropEntries, MAX_RECIPIENTS } from "./airdropEntries";
import { AirdropTree } from "./airdropTree";

// A tree file is JSON with the keys `format`, `root`, `total` and `entries`. In format 2, an entry is a pair of an
// account and its amount in wei. In format 1, it is an object that also has its index and its proof.

const FORMAT = 2;
const ENTRIES_PER_CHUNK = 1_000;
/** This bounds the length of a value, and so the parser's memory. */
const MAX_ENTRY_CHARACTERS = 100_000;
const MAX_DEPTH = 64;

const ADDRESS = /^0x[\da-f]{40}$/i;
/** Matches only amounts below 2^256. */
const AMOUNT = /^\d{1,77}$/;

/** Yields the text of a round's tree file. The same list always gives the same text. */
export function* treeFileText({ root, entries }: AirdropTree): Generator<string> {
  yield `{\n  "format": "cos-airdrop-${FORMAT}",\n  "root": "${root}",\n  "total": "${entries.total}",\n  "entries": [`;
  for (let from = 0; from < entries.length; from += ENTRIES_PER_CHUNK) {
    const length = Math.min(ENTRIES_PER_CHUNK, entries.length - from);
    const lines = Array.from({ length }, (_, at) => {
      const { account, amount } = entries.at(from + at);
      return `\n    ["${account}", "${amount}"]`;
    });
    yield (from === 0 ? "" : ",") + lines.join();
  }
  yield "\n  ]\n}\n";
}

/** Its message says what is wrong with a tree file, in words that can follow the file's path. */
export class TreeFileError extends Error {}

const notATree = (): Error =>
  new TreeFileError(
    "this file was not written by airdrop:build, or it was changed since. Build it again from the CSV list.",
  );

const tooLarge = (limit: number, what: string): Error =>
  new TreeFileError(`the file exceeds the limit of ${formatLimit(limit)} ${what}.`);

function entryOf(value: unknown): AirdropEntry | undefined {
  const fields = Array.isArray(value) ? { account: value[0], amount: value[1] } : value;
  const { account, amount } = (fields ?? {}) as { readonly account?: unknown; readonly amount?: unknown };
  const isValid = typeof account === "string" && ADDRESS.test(account) && typeof amount === "string";
  return isValid && AMOUNT.test(amount) ? { account, amount: BigInt(amount) } : undefined;
}

/**
 * Reads a tree file of any release without holding its text, and verifies its root and its total.
 * @throws `TreeFileError`, or the errors of `userFileChunks` and `requireDecoded`.
 */
export async function readTreeFile(path: string): Promise<AirdropTree> {
  const entries = new AirdropEntries();
  const stated = new Map<unknown, unknown>();
  let unusedCharacters = 0;
  const parser = new JSONParser({ paths: ["$.format", "$.root", "$.total", "$.entries.*"], keepStack: false });
  let depth = 0;
  parser.onToken = ({ token }) => {
    if (token === TokenType.LEFT_BRACE || token === TokenType.LEFT_BRACKET) depth += 1;
    if (token === TokenType.RIGHT_BRACE || token === TokenType.RIGHT_BRACKET) depth -= 1;
    if (depth > MAX_DEPTH) throw tooLarge(MAX_DEPTH, "levels of nesting");
  };
  parser.onValue = ({ key, value, stack }) => {
    unusedCharacters = 0;
    if (key === "format") requireKnown(value);
    if (stack.length === 1) return void stated.set(key, value);
    const entry = entryOf(value);
    if (entry === undefined) throw notATree();
    if (entries.length === MAX_RECIPIENTS) throw tooLarge(MAX_RECIPIENTS, "recipients");
    entries.push(entry);
  };
  parser.onError = (error) => {
    throw error instanceof TreeFileError ? error : notATree();
  };
  for (const text of decodeChunks(userFileChunks(path, "tree"))) {
    if (unusedCharacters > MAX_ENTRY_CHARACTERS) throw tooLarge(MAX_ENTRY_CHARACTERS, "characters in one entry");
    unusedCharacters += text.length;
    parser.write(requireDecoded(text));
  }
  if (!parser.isEnded || !stated.has("format") || entries.length === 0) throw notATree();
  const tree = new AirdropTree(entries, await createKeccak256());
  if (stated.get("root") !== tree.root || stated.get("total") !== `${entries.total}`) throw notATree();
  return tree;
}

function requireKnown(format: unknown): void {
  const version = /^cos-airdrop-([1-9]\d*)$/.exec(String(format))?.[1];
  if (version === undefined) throw notATree();
  if (Number(version) > FORMAT) throw new TreeFileError("a newer release wrote this file. Use that release.");
}
