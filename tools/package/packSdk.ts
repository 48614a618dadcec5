import { execSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, parse, posix, resolve } from "node:path";
import { build, transformSync } from "esbuild";
import ts from "typescript";
import { startScript } from "../build/startScript";
import { copyShipped } from "../release/shippedFiles";
import { mergeImports } from "./mergeImports";
import { publicDeclarations } from "./publicDeclarations";
import { withShortConstants } from "./shortConstants";

/**
 * Builds the SDK's npm package. It contains one compiled module per entry point, their type declarations, the contracts
 * that game rules import, the CLI with its project template, and the guides for game developers. The tarball is written
 * to the folder that the first argument names, or to `.data/sdk`. The last line of output is its path.
 */
const ROOT = resolve(__dirname, "../..");
const ENTRIES = join(ROOT, "sdk/exports");
const DESTINATION = resolve(process.argv[2] ?? join(ROOT, ".data/sdk"));
/** Each run assembles the package in its own folder, so that concurrent runs do not delete each other's files. */
const OUT = mkdtempSync(join(tmpdir(), "sdk-"));
const COMMAND = join(ROOT, "sdk/command/cosGamenet.ts");
/** The script that npm installs as the command. */
const BIN = "dist/bin.js";
const DEV_PAGE = join(ROOT, "sdk/command/devPage.ts");
/** The parts of the command that only real-time games need. They are separate modules, so that their size is known. */
const LIVE_TOOLS = ["sdk/live/trialMatches.ts", "sdk/command/devLive.ts"].map((path) => join(ROOT, path));
/** The Solidity files that a game's rules contract imports. */
const CONTRACTS = [
  "game/IGame.sol",
  "game/IGameAchievements.sol",
  "game/IGameItems.sol",
  "game/IGameScore.sol",
  "game/ILiveGame.sol",
  "game/LiveGame.sol",
  "game/libraries/GameErrors.sol",
  "game/libraries/OwnItems.sol",
];
const GUIDES = "docs/guides/games";
/** The files and folders that the package includes, as a map from the path in the repository to that in the package. */
const INCLUDED: ReadonlyMap<string, string> = new Map([
  ["LICENSE", "LICENSE"],
  ["sdk/README.md", "README.md"],
  ["sdk/template", "template"],
  ["sdk/singlePlayerTemplate", "singlePlayerTemplate"],
  ["sdk/realTimeTemplate", "realTimeTemplate"],
  ["sdk/godot", "godot"],
  ...CONTRACTS.map((name) => [`contracts/${name}`, `contracts/${name}`] as const),
  ...readdirSync(join(ROOT, GUIDES))
    .filter((name) => name.endsWith(".md"))
    .map((name) => [`${GUIDES}/${name}`, `guides/${name}`] as const),
]);

/**
 * Matches a Markdown link or image with a relative path, and captures its text, path and anchor. It also matches code,
 * without capturing anything, so that code such as `new bytes[](0)` is not mistaken for a link.
 */
const CODE_OR_LINK = /^ *```[\s\S]*?^ *```|`[^`]*`|!?\[([^\]]*)\]\(([^)#:]+)(#[^)]*)?\)/gm;
/** Matches the file name that the bundler gives to code that several entry points share. */
const CHUNK = /chunk-\w{8}\.js/g;
/** Matches a relative import in a type declaration file. */
const IMPORT = /(from "|import\(")(\.[^"]+)"/g;
/**
 * Matches a doc comment at the start of a line. These are stripped from the compiled modules, because editors show the
 * comments from the type declarations.
 */
const DOC_COMMENT = /^ *\/\*\*[\s\S]*?\*\/\n?/gm;
/** Matches a line comment, such as the bundler's note of a source file that the package does not contain. */
const LINE_COMMENT = /^ *\/\/ .*\n/gm;
/** Matches a line break after a comma or just inside braces, an empty line, or a line's indentation. */
const SHORTENABLE = /(?<=[,{])\n *|\n *(?=\})|^\n|^ +/gm;
/** Matches a space next to punctuation that cannot merge with the token on the other side. */
const OPTIONAL_SPACE = /(?<=[,;:=(){}&|]) | (?=[:(){}&|])|(?<=[\w\]"`]) (?=[-+*<>!?=[])|(?<=[-+*<>?\]]) (?=[\w["`])/g;
/** Matches a semicolon before a closing brace, or before a line that starts with a word. */
const OPTIONAL_SEMICOLON = /;(?=\}|\n[a-zA-Z_])/g;
/** Matches indentation. It is stripped from type declarations, because editors format declarations themselves. */
const INDENTATION = /^ +/gm;
/** Matches the modifier `declare` after `export`, where a declaration file implies it. */
const IMPLIED_DECLARE = /(?<=^export )declare /gm;

interface Manifest {
  readonly version: string;
  readonly description: string;
  readonly license: string;
  readonly engines: object;
  readonly dependencies: Readonly<Record<string, string>>;
  readonly optionalDependencies: Readonly<Record<string, string>>;
}

async function main(): Promise<void> {
  const entries = readdirSync(ENTRIES).map((file) => join(ENTRIES, file));
  const imported = await compile([...entries, COMMAND, DEV_PAGE, ...LIVE_TOOLS]);
  writeFileSync(join(OUT, BIN), `#!/usr/bin/env node\n${startScript(`./${parse(COMMAND).name}.js`)}`);
  declare(entries);
  for (const [from, to] of INCLUDED) {
    copyShipped(ROOT, from, join(OUT, to));
    if (from.endsWith(".md")) writeFileSync(join(OUT, to), withPackageLinks(from, to));
  }
  const names = entries.map((entry) => parse(entry).name);
  writeFileSync(join(OUT, "package.json"), `${JSON.stringify(manifest(names, imported), null, 2)}\n`);
  // Run npm through a shell, because it is a batch file on Windows.
  const tarball = execSync("npm pack --silent", { cwd: OUT, encoding: "utf8" }).trim();
  cpSync(join(OUT, tarball), join(DESTINATION, tarball));
  console.log(join(DESTINATION, tarball));
}

/**
 * Reads a Markdown file and adapts its relative links to the package. A link to a file that the package includes points
 * to the package's copy, and any other relative link becomes plain text.
 *
 * @param from The file's path in the repository.
 * @param to The file's path in the package.
 */
function withPackageLinks(from: string, to: string): string {
  const markdown = readFileSync(join(ROOT, from), "utf8");
  return markdown.replace(CODE_OR_LINK, (match, text: string, path: string | undefined, anchor: string | undefined) => {
    if (path === undefined) return match;
    const target = pathInPackage(posix.join(posix.dirname(from), path));
    if (target === undefined) return text;
    return `[${text}](${posix.relative(`/${posix.dirname(to)}`, `/${target}`)}${anchor ?? ""})`;
  });
}

/** Returns where the package has a file of the repository, or `undefined` if it does not include the file. */
function pathInPackage(path: string): string | undefined {
  const [from, to] = [...INCLUDED].find(([each]) => `${path}/`.startsWith(`${each}/`)) ?? [];
  return from === undefined || to === undefined ? undefined : to + path.slice(from.length);
}

/** Bundles the entry points and returns the names of the packages that they import. */
async function compile(entries: readonly string[]): Promise<ReadonlySet<string>> {
  const { metafile } = await build({
    entryPoints: entries.map((entry) => ({ in: entry, out: parse(entry).name })),
    outdir: join(OUT, "dist"),
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2022",
    platform: "neutral",
    packages: "external",
    external: ["node:*"],
    // Keep top-level names, so that stack traces stay readable.
    minifySyntax: true,
    charset: "utf8",
    metafile: true,
    logLevel: "warning",
  });
  const paths = Object.keys(metafile.outputs);
  // The package is not served to browsers as it is, so its chunks need no content hashes in their names.
  const chunks = paths.flatMap((path) => path.match(CHUNK) ?? []);
  const numbered = (text: string): string => text.replace(CHUNK, (name) => `chunk-${chunks.indexOf(name)}.js`);
  for (const path of paths) {
    const code = readFileSync(path, "utf8").replace(DOC_COMMENT, "").replace(LINE_COMMENT, "");
    rmSync(path);
    const short = compact(withShortLocals(withShortConstants(mergeImports(numbered(code)))));
    writeFileSync(numbered(path), withoutOptionalSemicolons(withoutOptionalSpaces(path, short)));
  }
  const imports = Object.values(metafile.outputs).flatMap((output) => output.imports);
  return new Set(imports.filter(({ external }) => external === true).map(({ path }) => packageOf(path)));
}

/**
 * Shortens the names of a module's parameters and local variables. Its functions and classes keep their names, because
 * the code between the imports and the exports is minified as a script, whose top-level names are global.
 */
function withShortLocals(code: string): string {
  const { statements } = ts.createSourceFile("module.js", code, ts.ScriptTarget.Latest, true);
  const imports = statements.filter(ts.isImportDeclaration);
  const exports = statements.filter(ts.isExportDeclaration);
  const body = statements.filter((each) => !ts.isImportDeclaration(each) && !ts.isExportDeclaration(each));
  const textOf = (part: readonly ts.Node[]): string => part.map((each) => `${each.getText()}\n`).join("");
  const shortened = transformSync(textOf(body), { minifyIdentifiers: true, minifySyntax: true, charset: "utf8" }).code;
  return textOf(imports) + shortened + textOf(exports);
}

/**
 * Removes a module's indentation, and its line breaks other than those between statements. The contents of template
 * literals stay as they are.
 */
function compact(code: string): string {
  const source = ts.createSourceFile("module.js", code, ts.ScriptTarget.Latest);
  const literals: (readonly [start: number, end: number])[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isTemplateLiteral(node)) literals.push([node.getStart(source), node.end]);
    else node.forEachChild(visit);
  };
  visit(source);
  return code.replace(SHORTENABLE, (match, at: number) => {
    const isInLiteral = literals.some(([start, end]) => start <= at && at < end);
    return isInLiteral ? match : "";
  });
}

/** Removes the spaces next to punctuation between a module's tokens. Line breaks stay as they are. */
function withoutOptionalSpaces(path: string, code: string): string {
  const source = ts.createSourceFile(path, code, ts.ScriptTarget.Latest);
  const starts = new Set<number>();
  const visit = (node: ts.Node): void => {
    starts.add(node.getStart(source));
    if (!ts.isJSDoc(node)) node.getChildren(source).forEach(visit);
  };
  visit(source);
  return code.replace(OPTIONAL_SPACE, (space, at: number) => (starts.has(at + 1) ? "" : space));
}

/** Removes the semicolons that JavaScript would insert by itself at the end of a module's statements. */
function withoutOptionalSemicolons(code: string): string {
  const ends = new Set<number>();
  const kinds = [ts.isExpressionStatement, ts.isVariableStatement, ts.isReturnStatement, ts.isThrowStatement];
  const visit = (node: ts.Node): void => {
    if (kinds.some((isKind) => isKind(node))) ends.add(node.end);
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile("module.js", code, ts.ScriptTarget.Latest));
  return code.replace(OPTIONAL_SEMICOLON, (semicolon, at: number) => (ends.has(at + 1) ? "" : semicolon));
}

/** Returns the package name of an import path, such as `@scure/bip39` for `@scure/bip39/wordlists/english.js`. */
const packageOf = (path: string): string => path.split("/", path.startsWith("@") ? 2 : 1).join("/");

/**
 * Writes the type declarations of the entry points. It adds a file extension to their relative imports, because Node.js
 * module resolution requires one.
 */
function declare(entries: readonly string[]): void {
  const { config } = ts.readConfigFile(join(ROOT, "tsconfig.json"), (path) => ts.sys.readFile(path));
  const { options } = ts.convertCompilerOptionsFromJson(
    { ...config.compilerOptions, noEmit: false, declaration: true, emitDeclarationOnly: true, types: ["node"] },
    ROOT,
  );
  const program = ts.createProgram(entries, { ...options, rootDir: ROOT, outDir: join(OUT, "types") });
  const declarations = new Map<string, string>();
  const { emitSkipped, diagnostics } = program.emit(
    undefined,
    (path, text) => void declarations.set(resolve(path), text),
  );
  const errors = [...ts.getPreEmitDiagnostics(program), ...diagnostics];
  if (emitSkipped || errors.length > 0) {
    const host = {
      getCanonicalFileName: (path: string) => path,
      getCurrentDirectory: () => ROOT,
      getNewLine: () => "\n",
    };
    throw new Error(ts.formatDiagnostics(errors, host));
  }
  const wanted = entries.map((entry) => join(OUT, "types/sdk/exports", `${parse(entry).name}.d.ts`));
  for (const [path, declared] of publicDeclarations(declarations, wanted)) {
    const text = declared.replace(IMPORT, '$1$2.js"').replace(IMPLIED_DECLARE, "");
    mkdirSync(resolve(path, ".."), { recursive: true });
    writeFileSync(path, withoutOptionalSpaces(path, text.replace(INDENTATION, "")));
  }
}

function manifest(names: readonly string[], imported: ReadonlySet<string>): object {
  const root = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as Manifest;
  const needed = (versions: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
    Object.fromEntries(Object.entries(versions).filter(([name]) => imported.has(name)));
  const { version, license, engines } = root;
  return {
    name: "cos-gamenet",
    version,
    description: "Games on chain, in state channels and on layer 2: the SDK of COS GameNet.",
    license,
    keywords: ["games", "bsc", "layer2", "rollup", "state-channels", "solidity"],
    type: "module",
    engines,
    bin: { "cos-gamenet": `./${BIN}` },
    exports: {
      ...Object.fromEntries(
        names.map((name) => [`./${name}`, { types: `./types/sdk/exports/${name}.d.ts`, default: `./dist/${name}.js` }]),
      ),
      "./contracts/*": "./contracts/*",
      "./package.json": "./package.json",
    },
    files: ["dist", "types", "contracts", "template", "singlePlayerTemplate", "realTimeTemplate", "godot", "guides"],
    sideEffects: false,
    dependencies: needed(root.dependencies),
    optionalDependencies: needed(root.optionalDependencies),
  };
}

main()
  .catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  })
  .finally(() => rmSync(OUT, { recursive: true, force: true }));
