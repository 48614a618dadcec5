import { execSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join, parse, resolve } from "node:path";
import { build } from "esbuild";
import ts from "typescript";

/**
 * Makes the SDK's package: compiled modules, one for each use, their types, the contracts that a game's rules import,
 * and the command with its template. Prints the path of the tarball in its last line.
 */
const ROOT = resolve(__dirname, "../..");
const ENTRIES = join(ROOT, "sdk/exports");
const OUT = join(ROOT, ".data/sdk");
const COMMAND = join(ROOT, "sdk/command/cosGamenet.ts");
const DEV_PAGE = join(ROOT, "sdk/command/devPage.ts");
/** Contracts that rules import. */
const CONTRACTS = [
  "game/IGame.sol",
  "game/IGameItems.sol",
  "game/libraries/GameErrors.sol",
  "game/libraries/OwnItems.sol",
];

/** A relative import in a declaration. */
const IMPORT = /(from "|import\(")(\.[^"]+)"/g;
/** A doc comment that begins a line. The compiled modules leave them out: editors show those of the types. */
const DOC_COMMENT = /^ *\/\*\*[\s\S]*?\*\/\n?/gm;
/** The bundler's note of a source file, which the package does not have. */
const SOURCE_NOTE = /^\/\/ \S+\.ts\n/gm;
/** The indentation of a declaration, which editors lay out by themselves. */
const INDENTATION = /^ +/gm;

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
  rmSync(OUT, { recursive: true, force: true });
  const imported = await compile([...entries, COMMAND, DEV_PAGE]);
  declare(entries);
  for (const contract of CONTRACTS) cpSync(join(ROOT, "contracts", contract), join(OUT, "contracts", contract));
  for (const [from, to] of [
    ["sdk/template", "template"],
    ["sdk/godot", "godot"],
    ["sdk/BOARDS.md", "BOARDS.md"],
    ["LICENSE", "LICENSE"],
    ["sdk/GUIDE.md", "README.md"],
  ] as const) {
    cpSync(join(ROOT, from), join(OUT, to), { recursive: true });
  }
  const names = entries.map((entry) => parse(entry).name);
  writeFileSync(join(OUT, "package.json"), `${JSON.stringify(manifest(names, imported), null, 2)}\n`);
  // By a shell, since npm is a batch file on Windows.
  const tarball = execSync("npm pack --silent", { cwd: OUT, encoding: "utf8" }).trim();
  console.log(join(OUT, tarball));
}

/** Compiles the entries; returns the packages that they import. */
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
    // Names and lines stay, for stack traces.
    minifySyntax: true,
    metafile: true,
    logLevel: "warning",
  });
  for (const path of Object.keys(metafile.outputs)) {
    writeFileSync(path, readFileSync(path, "utf8").replace(DOC_COMMENT, "").replace(SOURCE_NOTE, ""));
  }
  const imports = Object.values(metafile.outputs).flatMap((output) => output.imports);
  return new Set(imports.filter(({ external }) => external === true).map(({ path }) => packageOf(path)));
}

/** `@scure/bip39/wordlists/english.js` is of `@scure/bip39`. */
const packageOf = (path: string): string => path.split("/", path.startsWith("@") ? 2 : 1).join("/");

/** Writes the entries' types. Their relative imports get an extension, which Node's resolution of modules wants. */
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
  // Only what the entries' types refer to: half of the modules are nobody's business.
  const wanted = entries.map((entry) => join(OUT, "types/sdk/exports", `${parse(entry).name}.d.ts`));
  for (const path of wanted) {
    const text = (declarations.get(path) as string).replace(IMPORT, (_, before: string, module: string) => {
      const imported = resolve(path, "..", `${module}.d.ts`);
      if (!wanted.includes(imported)) wanted.push(imported);
      return `${before}${module}.js"`;
    });
    mkdirSync(resolve(path, ".."), { recursive: true });
    writeFileSync(path, text.replace(INDENTATION, ""));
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
    bin: { "cos-gamenet": `./dist/${parse(COMMAND).name}.js` },
    exports: {
      ...Object.fromEntries(
        names.map((name) => [`./${name}`, { types: `./types/sdk/exports/${name}.d.ts`, default: `./dist/${name}.js` }]),
      ),
      "./contracts/*": "./contracts/*",
      "./package.json": "./package.json",
    },
    files: ["dist", "types", "contracts", "template", "godot", "BOARDS.md"],
    sideEffects: false,
    dependencies: needed(root.dependencies),
    optionalDependencies: needed(root.optionalDependencies),
  };
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
