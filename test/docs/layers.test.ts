import { expect } from "chai";
import { existsSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { preProcessFile, readConfigFile } from "typescript";
import { LAYERS, layerViolation } from "../../tools/lint/layers";
import { projectFiles } from "./markdown";
import { APPLICATION_LISTS, applicationOf, isApplicationList } from "../../tools/lint/applications";

type Graph = ReadonlyMap<string, ReadonlySet<string>>;

/** Returns the project's files that a file imports, types included. */
function importsOf(file: string): ReadonlySet<string> {
  const { importedFiles } = preProcessFile(readFileSync(file, "utf8"));
  const paths = importedFiles
    .filter(({ fileName }) => fileName.startsWith("."))
    .map(({ fileName }) => posix.join(posix.dirname(file), fileName));
  return new Set(paths.map((path) => [`${path}.ts`, `${path}.tsx`].find((name) => existsSync(name)) ?? path));
}

/**
 * Turns the imports between files into imports between siblings: each import connects the two entries, folders or
 * files, that lead to its ends from their closest common folder. The table orders the folders at the top level. The
 * imports by which the core reaches the applications that build on it are left out.
 */
function foldersOf(files: Graph): Graph {
  const folders = new Map<string, Set<string>>();
  for (const [file, imported] of files) {
    for (const target of imported) {
      const depth = file.split("/").findIndex((part, at) => part !== target.split("/")[at]);
      if (depth <= 0 || leadsToApplication(file, target)) continue;
      const entryOf = (path: string): string => path.split("/", depth + 1).join("/");
      folders.set(entryOf(file), (folders.get(entryOf(file)) ?? new Set<string>()).add(entryOf(target)));
    }
  }
  return folders;
}

const leadsToApplication = (file: string, target: string): boolean =>
  isApplicationList(target) || (applicationOf(file) === undefined && applicationOf(target) !== undefined);

const isAllowed = (file: string, specifier: string): boolean => layerViolation(file, specifier) === undefined;

/** Finds a cycle, such as `a → b → a`. */
function cycleIn(graph: Graph): string | undefined {
  const done = new Set<string>();
  const search = (node: string, path: readonly string[]): string | undefined => {
    if (path.includes(node)) return [...path.slice(path.indexOf(node)), node].join(" → ");
    if (done.has(node)) return undefined;
    for (const next of graph.get(node) ?? []) {
      const cycle = search(next, [...path, node]);
      if (cycle !== undefined) return cycle;
    }
    done.add(node);
    return undefined;
  };
  return [...graph.keys()].map((node) => search(node, [])).find((cycle) => cycle !== undefined);
}

describe("Import layers in docs/guides/contribute/code-tour.md", () => {
  let files: Graph;

  before(async () => {
    const sources = (await projectFiles()).filter((path) => /\/.*\.tsx?$/.test(path));
    files = new Map(sources.map((path) => [path, importsOf(path)]));
  });

  it("include every source folder in tsconfig.json", () => {
    const { config } = readConfigFile("tsconfig.json", (path) => readFileSync(path, "utf8"));
    const { include } = config as { readonly include: readonly string[] };
    expect([...LAYERS.keys()]).to.include.members(include.filter((path) => !path.endsWith(".ts")));
  });

  it("are respected by every import in the repository", () => {
    const violations = [...files].flatMap(([file, imported]) =>
      [...imported]
        .filter((target) => !isAllowed(file, `./${posix.relative(posix.dirname(file), target)}`))
        .map((target) => `${file} → ${target}`),
    );
    expect(violations).to.deep.equal([]);
  });

  it("forbid imports from a higher or sibling layer, and allow imports from any lower layer", () => {
    expect(isAllowed("runtime/sql/a.ts", "../../relayer/store/b")).to.equal(false);
    expect(isAllowed("relayer/cli.ts", "../services/cli")).to.equal(false);
    expect(isAllowed("relayer/cassini/a.ts", "../layer2/b")).to.equal(false);
    expect(isAllowed("relayer/cassini/a.ts", "../app/b")).to.equal(false);
    expect(isAllowed("services/indexer/a.ts", "../../protocol/b")).to.equal(true);
  });

  it("apply to nested folders at any depth", () => {
    expect(isAllowed("web/src/ui/a.ts", "../chain/b")).to.equal(false);
    expect(isAllowed("web/src/chain/a.ts", "../account/b")).to.equal(false);
    expect(isAllowed("web/src/account/wallets/a.ts", "../../features/play/b")).to.equal(false);
    expect(isAllowed("web/src/features/play/table/a.ts", "../../../app/b")).to.equal(false);
    expect(isAllowed("web/src/features/play/table/a.ts", "../../market/b")).to.equal(true);
    expect(isAllowed("web/src/app/a.ts", "../../../protocol/b")).to.equal(true);
  });

  it("let core code import an optional application only through a file that lists the applications, such as apps/apps.ts", () => {
    expect(isAllowed("deploy/a.ts", "./apps/sample")).to.equal(false);
    expect(isAllowed("services/indexer/a.ts", "../../protocol/apps/sample/b")).to.equal(false);
    expect(isAllowed("services/indexer/a.ts", "./apps/apps")).to.equal(true);
    expect(isAllowed("services/indexer/apps/apps.ts", "./sample/b")).to.equal(true);
    expect(isAllowed("services/indexer/apps/sample/a.ts", "../../../../protocol/apps/sample/b")).to.equal(true);
    expect(isAllowed("test/a.test.ts", "../protocol/apps/sample/b")).to.equal(true);
    for (const declaration of [...files.keys()].filter((file) => file.endsWith("/webApp.ts"))) {
      const specifier = `../../${posix.relative("web/src", declaration)}`;
      expect(isAllowed("web/src/features/play/a.ts", specifier), declaration).to.equal(false);
    }
  });

  it("refer only to application list files that exist", () => {
    expect(APPLICATION_LISTS.filter((list) => !existsSync(list))).to.deep.equal([]);
  });

  it("have no import cycle between files or between folders", () => {
    expect([cycleIn(files), cycleIn(foldersOf(files))]).to.deep.equal([undefined, undefined]);
  });

  it("are checked in a way that detects import cycles between nested folders, or between a folder and a sibling file", () => {
    const cycleOf = (...imports: readonly (readonly [string, string])[]) =>
      cycleIn(foldersOf(new Map(imports.map(([file, target]) => [`a/b/c/${file}`, new Set([`a/b/c/${target}`])]))));
    expect(cycleOf(["one/x/a.ts", "two/b.ts"], ["two/c.ts", "one/d.ts"])).to.equal("a/b/c/one → a/b/c/two → a/b/c/one");
    expect(cycleOf(["one/a.ts", "b.ts"], ["b.ts", "one/c.ts"])).to.equal("a/b/c/one → a/b/c/b.ts → a/b/c/one");
    expect(cycleOf(["one/a.ts", "b.ts"], ["c.ts", "one/a.ts"])).to.equal(undefined);
  });

  it("are checked in a way that detects two folders importing each other, even if no individual files form a cycle", () => {
    const sample: Graph = new Map([
      ["sdk/one/a.ts", new Set(["sdk/two/b.ts"])],
      ["sdk/two/b.ts", new Set(["sdk/two/c.ts"])],
      ["sdk/two/c.ts", new Set(["sdk/one/d.ts"])],
    ]);
    expect(cycleIn(sample)).to.equal(undefined);
    expect(cycleIn(foldersOf(sample))).to.equal("sdk/one → sdk/two → sdk/one");
    expect(cycleIn(new Map([...sample, ["sdk/one/d.ts", new Set(["sdk/two/b.ts"])]]))).to.contain("sdk/one/d.ts →");
  });
});
