import { readFileSync, readdirSync } from "node:fs";
import { join, parse } from "node:path";
import { expect } from "chai";
import ts from "typescript";

const REPOSITORY = join(__dirname, "../..");
const SDK = join(REPOSITORY, "sdk");
const README = join(SDK, "README.md");
const GUIDES = join(REPOSITORY, "docs/guides/games");
/** The documents that the SDK's package includes. */
const DOCUMENTS = [README, ...readdirSync(GUIDES).map((name) => join(GUIDES, name))];

/** Declarations of the values that readers must provide, as the documents describe them. */
const BROUGHT = `
declare const provider: import("ethers").Provider;
declare const signal: AbortSignal;
declare const show: (happened: unknown) => void;
declare const gameId: bigint;
declare const itemId: bigint;
declare const alice: import("ethers").Signer;
declare const bob: import("ethers").Signer;
declare const aliceAddress: string;
declare const token: string;
declare const channel: import("cos-gamenet/channel").Channel;
declare const sessionSecret: string;
declare const ownerSecret: string;
declare const stake: bigint;
declare const maxStake: bigint;
declare const account: import("ethers").Signer;
declare const expiry: bigint;
`;
const IMPORT = /^import [^;]* from ".*";$/gm;

const blocksOf = (markdown: string): readonly string[] =>
  [...markdown.matchAll(/^```ts\n(.*?)^```$/gms)].map(([, code]) => code as string);

/** Returns the code's imports with one statement per name, because several examples may import the same name. */
function importsOf(code: string): readonly string[] {
  const statements = new Map<string, string>();
  for (const statement of code.match(IMPORT) ?? []) {
    const [, before = "", names = "", after = ""] = /^([^{]*)\{([^}]*)\}(.*)$/.exec(statement) ?? [];
    if (names === "") statements.set(statement, statement);
    for (const name of names.match(/(?:type )?\w+/g) ?? []) {
      statements.set(name.replace("type ", ""), `${before}{ ${name} }${after}`);
    }
  }
  return [...statements.values()];
}

/** Joins a document's examples into one module. They are nested, so that each can use or shadow earlier names. */
function moduleOf(markdown: string): string {
  const blocks = blocksOf(markdown);
  const nested = blocks.reduceRight((inner, code) => `${code.replaceAll(IMPORT, "")}\n{\n${inner}\n}`, "");
  const program = `export async function program(): Promise<void> {\n${nested}\n}`;
  return [...importsOf(blocks.join("\n")), BROUGHT, program].join("\n");
}

/** Type-checks modules from memory with this repository's settings; returns the errors. */
function complaints(sources: ReadonlyMap<string, string>): readonly string[] {
  const config = ts.readConfigFile(join(REPOSITORY, "tsconfig.json"), (path) => ts.sys.readFile(path));
  const { options } = ts.parseJsonConfigFileContent(config.config, ts.sys, REPOSITORY);
  const host = ts.createCompilerHost(options);
  const { getSourceFile, fileExists } = host;
  host.fileExists = (path) => sources.has(path) || fileExists(path);
  host.getSourceFile = (path, ...rest) => {
    const source = sources.get(path);
    return source === undefined ? getSourceFile(path, ...rest) : ts.createSourceFile(path, source, rest[0]);
  };
  // The examples have code for browsers too.
  const lib = [...(options.lib ?? []), "lib.dom.d.ts"];
  const paths = { "cos-gamenet/*": [join(SDK, "exports/*")] };
  const compiled = ts.createProgram([...sources.keys()], { ...options, lib, paths, types: ["node"] }, host);
  const found = [...sources.keys()].flatMap((path) => {
    const file = compiled.getSourceFile(path);
    return [...compiled.getSyntacticDiagnostics(file), ...compiled.getSemanticDiagnostics(file)];
  });
  return found.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"));
}

describe("the SDK's guides", () => {
  const texts = new Map(DOCUMENTS.map((path) => [`${path}.ts`, readFileSync(path, "utf8")]));

  it("shows programs that compile against the package's import paths", () => {
    expect([...texts.values()].flatMap(blocksOf)).to.have.length.greaterThan(8);
    expect(complaints(new Map([...texts].map(([path, text]) => [path, moduleOf(text)])))).to.deep.equal([]);
  });

  it("names every import path of the package", () => {
    const paths = readdirSync(join(SDK, "exports")).map((file) => `\`cos-gamenet/${parse(file).name}\``);
    const readme = readFileSync(README, "utf8");
    expect(paths.filter((path) => !readme.includes(`| ${path}`))).to.deep.equal([]);
  });
});
