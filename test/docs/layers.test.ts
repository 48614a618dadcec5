import { expect } from "chai";
import { existsSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { preProcessFile } from "typescript";
import { LAYERS, layerViolation } from "../../tools/lint/layers";
import { projectFiles } from "./markdown";

type Graph = ReadonlyMap<string, ReadonlySet<string>>;

/** Returns the project's files that a file imports, types included. */
function importsOf(file: string): ReadonlySet<string> {
  const { importedFiles } = preProcessFile(readFileSync(file, "utf8"));
  const paths = importedFiles
    .filter(({ fileName }) => fileName.startsWith("."))
    .map(({ fileName }) => posix.join(posix.dirname(file), fileName));
  return new Set(paths.map((path) => [`${path}.ts`, `${path}.tsx`].find((name) => existsSync(name)) ?? path));
}

/** Merges files into folders of the second level, such as `sdk/channel`; files beside them stay as they are. */
function foldersOf(files: Graph): Graph {
  const folderOf = (file: string): string => file.split("/").slice(0, 2).join("/");
  const folders = new Map<string, Set<string>>();
  for (const [file, imported] of files) {
    const found = folders.get(folderOf(file)) ?? new Set();
    for (const each of imported) if (folderOf(each) !== folderOf(file)) found.add(folderOf(each));
    folders.set(folderOf(file), found);
  }
  return folders;
}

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

describe("The layers in docs/ARCHITECTURE.md", () => {
  let files: Graph;

  before(async () => {
    const sources = (await projectFiles()).filter((path) => /\/.*\.tsx?$/.test(path));
    files = new Map(sources.map((path) => [path, importsOf(path)]));
  });

  it("name every folder with sources", () => {
    const { include } = JSON.parse(readFileSync("tsconfig.json", "utf8")) as { readonly include: readonly string[] };
    expect([...LAYERS.keys()]).to.include.members(include.filter((path) => !path.endsWith(".ts")));
  });

  it("allow every import between folders", () => {
    const violationsIn = (file: string, imported: ReadonlySet<string>) =>
      [...imported].flatMap((each) => layerViolation(file, `./${posix.relative(posix.dirname(file), each)}`) ?? []);
    expect([...files].filter(([file, imported]) => violationsIn(file, imported).length > 0)).to.deep.equal([]);
  });

  it("refuse an import upwards or sideways, and allow one through any number of layers downwards", () => {
    const isAllowed = (file: string, specifier: string): boolean => layerViolation(file, specifier) === undefined;
    expect(isAllowed("runtime/sql/a.ts", "../../relayer/store/b")).to.equal(false);
    expect(isAllowed("relayer/cli.ts", "../services/cli")).to.equal(false);
    expect(isAllowed("relayer/cassini/a.ts", "../layer2/b")).to.equal(false);
    expect(isAllowed("relayer/cassini/a.ts", "../app/b")).to.equal(false);
    expect(isAllowed("services/indexer/a.ts", "../../protocol/b")).to.equal(true);
  });

  it("have no cycle, neither of files nor of folders", () => {
    const layered = new Map([...files].filter(([file]) => !/^(test|tools)\//.test(file)));
    expect([cycleIn(files), cycleIn(foldersOf(layered))]).to.deep.equal([undefined, undefined]);
  });

  it("would show a cycle", () => {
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
