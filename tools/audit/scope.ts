import { readFileSync } from "node:fs";
import { join } from "node:path";
import { productionSources } from "../contractSources";
import { moduleFolderOf } from "../modules";
import { code, pageOf, table } from "../docs/blocks";

/** Matches a string literal or a comment. Strings are matched so that a `//` inside one does not start a comment. */
const STRING_OR_COMMENT = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\/\/.*|\/\*[^]*?\*\//g;

/** Counts the lines of Solidity source that contain anything but whitespace and comments. */
export function countSourceLines(source: string): number {
  const withoutComments = source.replace(STRING_OR_COMMENT, (match) =>
    match.startsWith("/") ? match.replace(/[^\n]/g, "") : match,
  );
  return withoutComments.split("\n").filter((line) => line.trim() !== "").length;
}

interface SourceFile {
  /** The path below `contracts`. */
  readonly path: string;
  readonly lines: number;
  /** False if the file declares only interfaces and types. */
  readonly hasCode: boolean;
}

function sourcesOf(root: string): readonly SourceFile[] {
  return productionSources(root).map((path) => {
    const source = readFileSync(join(root, "contracts", path), "utf8");
    return {
      path,
      lines: countSourceLines(source),
      hasCode: /^((abstract )?contract|library|function) /m.test(source),
    };
  });
}

const total = (files: readonly SourceFile[]): string =>
  files.reduce((sum, { lines }) => sum + lines, 0).toLocaleString("en");

function summary(files: readonly SourceFile[]): readonly string[] {
  const row = (name: string, own: readonly SourceFile[]): readonly string[] => [
    name,
    `${own.length}`,
    total(own),
    total(own.filter(({ hasCode }) => hasCode)),
  ];
  const rows = Array.from(modulesOf(files), ([module, own]) => row(code(module), own));
  return table(["Module", "Files", "nSLOC", "Without interfaces"], [...rows, row("**Total**", files)]);
}

function modulesOf(files: readonly SourceFile[]): ReadonlyMap<string, readonly SourceFile[]> {
  const modules = new Set(files.map(({ path }) => moduleFolderOf(path)));
  return new Map(
    Array.from(modules, (module) => [module, files.filter(({ path }) => moduleFolderOf(path) === module)]),
  );
}

export const SCOPE_PAGE = "docs/security/scope.md";

/** Generates the page that lists the core contracts' files and their sizes. */
export function scopePage(root: string): string {
  const sources = sourcesOf(root);
  const applications = sources.filter(({ path }) => path.startsWith("apps/"));
  const core = sources.filter((file) => !applications.includes(file));
  const fileTables = Array.from(modulesOf(core), ([module, files]) => [
    `### ${module}`,
    ...table(
      ["File", "nSLOC"],
      files.map(({ path, lines }) => [`[${path.slice(module.length + 1)}](../../contracts/${path})`, `${lines}`]),
    ),
  ]);
  return pageOf([
    "# Audit scope",
    "The first audit covers the core contracts, which this page lists file by file. Start with the\n" +
      "[audit guide](audit-guide.md), which explains how to build and test them and where to look first.",
    "nSLOC counts the lines that contain code, without blank lines and comments, as the project's formatter wraps them.\n" +
      "The last column also leaves out files that declare only interfaces and types. `npm run snapshot -- audit` generates\n" +
      "this page, and `npm test` fails if it is out of date.",
    "## In scope",
    ...summary(core),
    ...fileTables.flat(),
    "## Out of scope",
    "Test contracts in `contracts/mocks` and `contracts/testing`, and the OpenZeppelin library, are out of scope. So are the\n" +
      "optional applications, which the mainnet does not deploy by default. Each needs its own audit before it holds funds.",
    ...summary(applications),
  ]);
}
