import { ConsoleLogger } from "hardhat/internal/hardhat-network/stack-traces/consoleLogger";
import { loadSolc } from "../compiler/solc";
import { compile, textOf } from "./compiler";
import type { Target } from "./target";
import type { TestRun } from "./testRun";

/** The location of a statement, as byte offsets and line numbers. */
interface Statement {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly [first: number, last: number];
  /** True for a branch or a loop's body without braces. */
  readonly isBare: boolean;
}

interface AstNode {
  readonly nodeType: string;
  readonly src: string;
}

/** A test, its duration, and the offsets of the statements that it or its hooks executed. */
export interface Reaching {
  readonly target: Target;
  readonly file: string;
  readonly title: string;
  readonly ms: number;
  readonly reached: ReadonlySet<number>;
}

/** Solidity code for `_probe`, which logs a number to Hardhat's console and can be called even from a pure function. */
const PROBE = `
function _tell(uint256 id) view { assembly { mstore(0, id) pop(staticcall(gas(), 0x636f6e736f6c652e6c6f67, 28, 4, 0, 0)) } }
function _probe(uint256 id) pure {
  function(uint256) view told = _tell; function(uint256) pure tell; assembly { tell := told } tell(id);
}`;

/**
 * Lists the statements of a source file, sorted by start offset. `text` is `content` decoded with one character per
 * byte, so that it matches the compiler's offsets.
 */
function statementsOf(content: string, text: string): readonly Statement[] {
  const settings = { stopAfter: "parsing", outputSelection: { "*": { "": ["ast"] } } };
  const output = loadSolc().compile(JSON.stringify({ language: "Solidity", sources: { _: { content } }, settings }));
  const lineAt = (offset: number): number => text.slice(0, offset).split("\n").length;
  const found: Statement[] = [];
  JSON.parse(output, (key, value: AstNode | AstNode[]) => {
    const nodes = ["statements", "trueBody", "falseBody", "body"].includes(key) ? [value].flat() : [];
    for (const { src } of nodes.filter(({ nodeType }) => !/^Yul|^Block$/.test(nodeType))) {
      const [start, length] = src.split(":").map(Number) as [number, number];
      const end = start + length + Number(text[start + length] === ";");
      found.push({ start, end, lines: [lineAt(start), lineAt(end)], isBare: key !== "statements" });
    }
    return value;
  });
  return found.sort((a, b) => a.start - b.start);
}

/**
 * Finds out which tests execute which lines, by running the test files once with a probe before every statement of a
 * source file.
 * @returns A function that lists the tests that reach a line. Tests that take the line's rarest branch come first, and
 * faster tests come before slower ones. The list is empty for a line outside any statement.
 */
export async function traceReach(
  source: string,
  files: readonly Pick<Reaching, "target" | "file">[],
  run: TestRun,
): Promise<(line: number) => readonly Reaching[]> {
  const content = textOf(`contracts/${source}`);
  const bytes = [...Buffer.from(content).toString("latin1")];
  const statements = statementsOf(content, bytes.join(""));
  for (const { start, end, isBare } of statements) {
    bytes[start] = `${isBare ? "{" : ""}_probe(${start});${bytes[start]}`;
    if (isBare) bytes[end - 1] += "}";
  }
  const text = Buffer.from(bytes.join(""), "latin1").toString() + PROBE;
  const tests: Reaching[] = [];
  let reached = new Set<number>();
  ConsoleLogger.getDecodedLogs = (inputs) => {
    for (const input of inputs) reached.add(input.readUInt32BE());
    return [];
  };
  for (const target of new Set(files.map((each) => each.target))) {
    const codes = compile(target, { source, text });
    if (codes === undefined) {
      throw new Error(
        `${source} does not compile with coverage probes inserted. Its mutation target may need the "optimized" ` +
          "option",
      );
    }
    for (const { file } of files.filter((each) => each.target === target)) {
      await run(codes, file, undefined, (title, ms) => {
        tests.push({ target, file, title, ms, reached });
        reached = new Set();
      });
    }
  }
  tests.sort((a, b) => a.ms - b.ms);
  return (line) => {
    const around = statements.filter(({ lines }) => lines[0] <= line && line <= lines[1]);
    const own = around.find(({ lines }) => lines[0] === line) ?? around.at(-1);
    const within = statements.filter(({ start }) => own !== undefined && own.start <= start && start < own.end);
    const groups = within.map(({ start }) => tests.filter((test) => test.reached.has(start)));
    return [...new Set(groups.sort((a, b) => a.length - b.length).flat())];
  };
}
