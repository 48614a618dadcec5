import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join, parse } from "node:path";
import { expect } from "chai";
import { temporaryFolder } from "../support/temporaryFolder";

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
declare const wager: bigint;
declare const maxWager: bigint;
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

/** Type-checks modules, given by their file names, with this repository's settings. Fails with the compiler's errors. */
function typeCheck(modules: ReadonlyMap<string, string>): void {
  const folder = temporaryFolder("guides-");
  for (const [name, source] of modules) writeFileSync(join(folder, name), source);
  const dependencies = join(REPOSITORY, "node_modules");
  symlinkSync(dependencies, join(folder, "node_modules"), "junction");
  const config = {
    extends: join(REPOSITORY, "tsconfig.json"),
    compilerOptions: {
      // The examples have code for browsers too.
      lib: ["es2023", "dom"],
      paths: { "cos-gamenet/*": [join(SDK, "exports/*")] },
      types: ["node"],
    },
    files: [...modules.keys()],
    include: [],
  };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
  const command = [join(dependencies, "typescript-native/bin/tsc"), "--singleThreaded", "--project", folder];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: "utf8" });
  expect(status, stdout + stderr).to.equal(0);
}

describe("SDK documentation", () => {
  const texts = new Map(DOCUMENTS.map((path) => [`${parse(path).name}.ts`, readFileSync(path, "utf8")]));

  it("has code examples that compile against the package's import paths", () => {
    expect([...texts.values()].flatMap(blocksOf)).to.have.length.greaterThan(8);
    typeCheck(new Map([...texts].map(([name, text]) => [name, moduleOf(text)])));
  });

  it("lists every import path of the package in the specification", () => {
    const paths = readdirSync(join(SDK, "exports")).map((file) => `\`${parse(file).name}\``);
    const specification = readFileSync(join(REPOSITORY, "docs/specification/sdk.md"), "utf8");
    expect(paths.filter((path) => !specification.includes(`\n| ${path}`))).to.deep.equal([]);
  });
});
