import { rejects } from "node:assert/strict";
import {
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { lastPacked } from "../../../deploy/build/packedArtifacts";
import { dependencies, exports as exported } from "../../../package.json";
import { install, run } from "../../support/processes/installedPackage";
import { expectRefusal, runAsVersion } from "../../support/processes/oldNode";
import { createGame, openStudio, type Studio } from "../../support/processes/studio";

const ROOT = resolve(__dirname, "../../..");
const ENTRY_POINTS = readdirSync(join(ROOT, "sdk/exports")).map((file) => basename(file, ".ts"));
/** The most that a player downloads for `package/page.ts`, after Vite has minified it and a server has gzipped it. */
const MAX_PAGE_BYTES = 223_000;
/** Matches code in Markdown, which can look like a link, as `new bytes[](0)` does. */
const CODE = /^ *```[^]*?^ *```|`[^`]*`/gm;

interface SourceMap {
  readonly sources: readonly string[];
  readonly sourcesContent: readonly string[];
}

interface GameManifest {
  readonly dependencies: Readonly<Record<string, string>>;
}

/** Compiler options of Vite's template `vanilla-ts`; the package's own types are checked, too. */
const TEMPLATE = {
  compilerOptions: {
    target: "es2023",
    module: "esnext",
    lib: ["ES2023", "DOM", "DOM.Iterable"],
    types: [],
    moduleResolution: "bundler",
    verbatimModuleSyntax: true,
    moduleDetection: "force",
    noEmit: true,
    strict: true,
    noUnusedLocals: true,
    noUnusedParameters: true,
    erasableSyntaxOnly: true,
    noFallthroughCasesInSwitch: true,
  },
  files: ["page.ts", "entryPoints.ts"],
};

/** Compiler options of a program that Node.js runs without a bundler. */
const NODE_PROGRAM = {
  compilerOptions: {
    target: "es2023",
    module: "nodenext",
    moduleResolution: "nodenext",
    types: ["node"],
    typeRoots: [join(ROOT, "node_modules/@types")],
    noEmit: true,
    strict: true,
  },
  files: ["page.ts", "entryPoints.ts"],
};

const read = (...path: readonly string[]): string => readFileSync(join(...path), "utf8");

const sourceOf = (game: string): string | undefined =>
  (JSON.parse(read(game, "package.json")) as GameManifest).dependencies["cos-gamenet"];

describe("SDK in the npm package", () => {
  let studio: Studio;
  let folder: string;
  let installed: string;

  /** Type-checks the studio's page, and a module that imports these entry points. */
  async function checkTypes(config: object, entryPoints: readonly string[]): Promise<void> {
    const lines = entryPoints.map((name) => `export * as ${name} from "cos-gamenet/${name}";`);
    writeFileSync(join(folder, "entryPoints.ts"), lines.join("\n"));
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
    const checking = run(folder, process.execPath, require.resolve("typescript/bin/tsc"));
    expect(await checking.catch((error: { readonly stdout: string }) => error.stdout || error)).to.equal("");
  }

  before(async () => {
    studio = await openStudio();
    ({ folder } = studio);
    installed = join(folder, "node_modules/cos-gamenet");
    copyFileSync(join(__dirname, "package/page.ts"), join(folder, "page.ts"));
  });

  it("keeps a studio's page, bundled by Vite, within its download budget", async () => {
    writeFileSync(join(folder, "index.html"), '<!doctype html><body><script type="module" src="/page.ts"></script>');
    await run(folder, join(ROOT, "node_modules/.bin/vite"), "build", "--logLevel", "error");
    const scripts = globSync(join(folder, "dist/assets/*.js"));
    const bytes = scripts.reduce((sum, script) => sum + gzipSync(read(script)).length, 0);
    expect(bytes).to.be.within(1, MAX_PAGE_BYTES);
  });

  it("exports each file of sdk/exports, with its types, and no other module but the Hardhat plugin", () => {
    const modules = ENTRY_POINTS.map((name) => [
      `./${name}`,
      { types: `./dist/package/types/sdk/exports/${name}.d.ts`, default: `./dist/package/sdk/${name}.js` },
    ]);
    const others = ["./hardhat", "./contracts/*", "./package.json"];
    expect(Object.entries(exported).filter(([path]) => !others.includes(path))).to.have.deep.members(modules);
  });

  it("type-checks the entry points for browsers with the settings of Vite's TypeScript template", async () => {
    await checkTypes(
      TEMPLATE,
      ENTRY_POINTS.filter((name) => name !== "node"),
    );
  });

  it("type-checks every entry point with the module resolution of Node.js", async () => {
    await checkTypes(NODE_PROGRAM, ENTRY_POINTS);
  });

  it("has a source map for each module, which contains the repository's sources", () => {
    const modules = globSync(join(installed, "dist/package/sdk/*.js"));
    expect(modules).to.have.length.above(ENTRY_POINTS.length);
    for (const module of modules) {
      expect(read(module)).to.contain(`//# sourceMappingURL=${basename(module)}.map`);
      const { sources, sourcesContent } = JSON.parse(read(`${module}.map`)) as SourceMap;
      const paths = sources.map((source) => relative(installed, resolve(dirname(module), source)));
      expect(sourcesContent, module).to.deep.equal(paths.map((path) => read(ROOT, path)));
    }
  });

  it("names the TypeScript source in a stack trace", async () => {
    const script = 'import { DeploymentFile } from "cos-gamenet/deployment"; DeploymentFile.read({});';
    const running = run(folder, process.execPath, "--enable-source-maps", "--input-type=module", "--eval", script);
    await rejects(running, { stderr: /cos-gamenet\/sdk\/deploymentFile\.ts:\d+/ });
  });

  it("includes the license texts of the third-party contracts, the programs' packages and the web app's", () => {
    const packages = {
      "licences.txt": ["@uniswap/v2-core", "@uniswap/v2-periphery", "@safe-global/safe-smart-account", "fastify"],
      "web/licences.txt": ["preact", "three", "@fontsource-variable/bricolage-grotesque"],
    };
    for (const [file, names] of Object.entries(packages)) {
      const notices = read(installed, "dist/package", file).split(/^={40}\n\n/m);
      for (const name of names) {
        const notice = notices.find((each) => each.startsWith(`${name} `));
        expect(notice, name).to.contain(read(ROOT, "node_modules", name, "LICENSE").trim());
      }
    }
  });

  it("has a license notice for every package whose code is in the programs", () => {
    const notices = read(installed, "dist/package/licences.txt");
    const code = globSync(join(installed, "dist/package/bin/*.{js,cjs}")).map((file) => read(file));
    // The bundler starts the code of each source file with a comment that has its path.
    const comments = code.join("\n").matchAll(/^\/\/ \S*node_modules\/((?:@[^/]+\/)?[^/]+)\//gm);
    const names = [...new Set(Array.from(comments, ([, name]) => name))];
    expect(names).to.include("fastify");
    expect(names.filter((name) => !notices.includes(`=\n\n${name} `))).to.deep.equal([]);
  });

  it("has exactly the dependencies that docs/specification/sdk.md lists", () => {
    const page = read(ROOT, "docs/specification/sdk.md");
    const [, section = ""] = /\n### Dependencies of the package\n([^]*?)\n#/.exec(page) ?? [];
    const cells = Array.from(section.matchAll(/^\| (`[^|]+)\|/gm), ([, cell = ""]) => cell);
    const named = cells.flatMap((cell) => Array.from(cell.matchAll(/`([^`]+)`/g), ([, name]) => name));
    expect(Object.keys(dependencies)).to.have.members(named);
  });

  it("runs a game from its rules bytecode in plain Node.js", async () => {
    const { deployedBytecode = "" } = await (await lastPacked())("TicTacToe");
    writeFileSync(join(folder, "rules.txt"), deployedBytecode);
    copyFileSync(join(__dirname, "package/game.mjs"), join(folder, "game.mjs"));
    expect(JSON.parse(await run(folder, process.execPath, "game.mjs"))).to.deep.equal({
      shareBps: ["10000", "0"],
      isSdkError: true,
      code: "RULES_MISSING",
    });
  });

  it("refuses to run its command on an old version of Node.js, but does not end a program that imports it", () => {
    expectRefusal([join(folder, "node_modules/.bin/cos-gamenet"), "--help"]);
    const entry = join(installed, "dist/package/sdk/node.js");
    expect(runAsVersion("24.16.0", [entry])).to.include({ status: 0, stderr: "" });
  });

  it("includes the current IGame.sol and GameErrors.sol", () => {
    for (const file of ["game/IGame.sol", "game/libraries/GameErrors.sol"]) {
      expect(read(installed, "contracts", file)).to.equal(read(ROOT, "contracts", file));
    }
  });

  it("includes the guides for game developers, with links that work inside the package", () => {
    const guides = readdirSync(join(ROOT, "docs/guides/games")).map((name) => `docs/guides/games/${name}`);
    const linked = [...guides, "docs/tutorials/first-game.md"].flatMap((document) => {
      const prose = read(installed, document).replace(CODE, "code");
      const links = prose.matchAll(/(?<!!)\[[^\]]+\]\(([^)#:]+)[)#]/g);
      return Array.from(links, ([, path = ""]) => resolve(installed, document, "..", path));
    });
    expect(linked).to.include.members(["docs/guides/games/rules.md", "README.md"].map((path) => join(installed, path)));
    expect(linked.filter((path) => !existsSync(path))).to.deep.equal([]);
  });

  it("creates a game from the template that passes its tests, type check and rules check without edits", async () => {
    const game = await createGame(studio, "connect-four");
    expect(sourceOf(game)).to.equal(`file:${studio.tarball}`);
    expect(read(game, ".npmrc")).to.contain("engine-strict=true");
    expect(await run(game, "npm", "test"))
      .to.contain("fail 0")
      .and.contain("ConnectFour");
    expect(await run(game, "npm", "run", "check")).to.contain("build/ConnectFour.json passed the rules check");
  });

  it("creates a working game that depends on the installed folder if npm has no record of the source", async () => {
    const record = join(folder, "node_modules/.package-lock.json");
    const game = join(folder, "linked");
    renameSync(record, `${record}.hidden`);
    try {
      await run(folder, join(folder, "node_modules/.bin/cos-gamenet"), "create", "linked");
    } finally {
      renameSync(`${record}.hidden`, record);
    }
    expect(sourceOf(game)).to.equal(`file:${installed}`);
    await install(game, "--strict-allow-scripts");
    expect(await run(game, "npm", "run", "check")).to.contain("build/Linked.json passed the rules check");
  });

  it("refuses to create a game in an existing folder or with an invalid npm package name", async () => {
    const command = join(folder, "node_modules/.bin/cos-gamenet");
    mkdirSync(join(folder, "taken"));
    for (const name of ["taken", "My Game"]) await rejects(run(folder, command, "create", name), name);
    expect(readdirSync(join(folder, "taken"))).to.deep.equal([]);
  });
});
