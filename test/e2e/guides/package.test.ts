import { rejects } from "node:assert/strict";
import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { lastPacked } from "../../../deploy/build/packedArtifacts";
import { expectRefusal, runAsVersion } from "../../support/processes/oldNode";
import { run } from "../../support/processes/installedPackage";
import { createGame, openStudio, type Studio } from "../../support/processes/studio";

const ROOT = resolve(__dirname, "../../..");
/** The entry points for token holders. All other entry points are for games. */
const CLIENTS: readonly string[] = ["staking", "governance", "bridge", "market"];
/** The modules for real-time games: their entry point, and their parts of the command. */
const LIVE: readonly string[] = ["live", "trialMatches", "devLive"];
/** Matches the template and the contracts of real-time games. */
const LIVE_SOURCES = /realTimeTemplate|LiveGame\.sol$/;
/** Limits on the gzipped size without documentation, which may be as long as it needs to be. */
const MAX_GAME_BYTES = 149_000;
const MAX_CLIENT_BYTES = 32_000;
const MAX_LIVE_BYTES = 22_000;
/** Matches TSDoc and NatSpec comments. */
const DOC_COMMENTS = /\/\*\*[^]*?\*\/\n?|^ *\/\/\/.*\n/gm;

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
  files: ["page.ts"],
};

/**
 * Lists the modules and declarations that these entry points load, directly or not, as absolute paths. It leaves out
 * modules that are loaded only on demand.
 */
function filesOfEntries(installed: string, entries: readonly string[]): ReadonlySet<string> {
  const roots = entries.flatMap((entry) => [`dist/${entry}.js`, `types/sdk/exports/${entry}.d.ts`]);
  const files = new Set(roots.map((file) => join(installed, file)).filter(existsSync));
  for (const file of files) {
    const isDeclaration = file.endsWith(".d.ts");
    const imports = isDeclaration ? /(?:from |import |import\()"(\.[^"]+)\.js"/g : /(?:from |import )"(\.[^"]+)\.js"/g;
    for (const [, module] of readFileSync(file, "utf8").matchAll(imports)) {
      files.add(resolve(file, "..", `${module}${isDeclaration ? ".d.ts" : ".js"}`));
    }
  }
  return files;
}

function gzippedCodeBytes(files: readonly string[]): number {
  const contents = files.map((file) => {
    const bytes = readFileSync(file);
    return /\.(d\.ts|sol)$/.test(file) ? Buffer.from(bytes.toString().replace(DOC_COMMENTS, "")) : bytes;
  });
  return gzipSync(Buffer.concat(contents)).length;
}

describe("SDK npm package", () => {
  let studio: Studio;
  let folder: string;

  before(async () => {
    studio = await openStudio();
    ({ folder } = studio);
  });

  it("stays within its gzipped size limits, not counting documentation", () => {
    const installed = join(folder, "node_modules/cos-gamenet");
    const files = readdirSync(installed, { recursive: true, encoding: "utf8" })
      .filter((file) => !/^node_modules|\.md$/.test(file) && statSync(join(installed, file)).isFile())
      .sort()
      .map((file) => join(installed, file));
    const gameEntries = readdirSync(join(installed, "dist"))
      .map((file) => basename(file, ".js"))
      .filter((name) => !name.startsWith("chunk-") && !CLIENTS.includes(name) && !LIVE.includes(name));
    const ofGames = filesOfEntries(installed, gameEntries);
    const ofClients = filesOfEntries(installed, CLIENTS);
    const ofLive = filesOfEntries(installed, LIVE);
    // The command serves every kind of game, so the real-time modules that it imports do not count as shared.
    const ofOthers = filesOfEntries(installed, [...gameEntries.filter((name) => name !== "cosGamenet"), ...CLIENTS]);
    const isOnlyForClients = (file: string): boolean => ofClients.has(file) && !ofGames.has(file);
    const isOnlyForLive = (file: string): boolean =>
      LIVE_SOURCES.test(file) || (ofLive.has(file) && !ofOthers.has(file));
    const others = files.filter((file) => !isOnlyForClients(file) && !isOnlyForLive(file));
    expect(gzippedCodeBytes(others)).to.be.below(MAX_GAME_BYTES);
    expect(gzippedCodeBytes(files.filter(isOnlyForClients))).to.be.below(MAX_CLIENT_BYTES);
    expect(gzippedCodeBytes(files.filter(isOnlyForLive))).to.be.below(MAX_LIVE_BYTES);
  });

  it("has exactly the dependencies that docs/specification/sdk.md lists", () => {
    const manifest = JSON.parse(readFileSync(join(folder, "node_modules/cos-gamenet/package.json"), "utf8")) as {
      readonly dependencies: object;
    };
    const page = readFileSync(join(ROOT, "docs/specification/sdk.md"), "utf8");
    const [, section = ""] = /\n### The package\n([^]*?)\n#/.exec(page) ?? [];
    const cells = Array.from(section.matchAll(/^\| (`[^|]+)\|/gm), ([, cell = ""]) => cell);
    const named = cells.flatMap((cell) => Array.from(cell.matchAll(/`([^`]+)`/g), ([, name]) => name));
    expect(Object.keys(manifest.dependencies)).to.have.members(named);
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
    const entry = join(folder, "node_modules/cos-gamenet/dist/node.js");
    expect(runAsVersion("24.16.0", [entry])).to.include({ status: 0, stderr: "" });
  });

  it("type-checks and bundles in a project with the settings of Vite's TypeScript template", async () => {
    copyFileSync(join(__dirname, "package/page.ts"), join(folder, "page.ts"));
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(TEMPLATE));
    writeFileSync(join(folder, "index.html"), '<!doctype html><body><script type="module" src="/page.ts"></script>');
    const bin = join(ROOT, "node_modules/.bin");
    expect(await run(folder, process.execPath, require.resolve("typescript/bin/tsc"))).to.equal("");
    await run(folder, join(bin, "vite"), "build", "--logLevel", "error");
    expect(readFileSync(join(folder, "dist/index.html"), "utf8")).to.include("/assets/");
  });

  it("includes the current IGame.sol and GameErrors.sol", () => {
    const contracts = join(folder, "node_modules/cos-gamenet/contracts");
    for (const file of ["game/IGame.sol", "game/libraries/GameErrors.sol"]) {
      expect(readFileSync(join(contracts, file), "utf8")).to.equal(readFileSync(join(ROOT, "contracts", file), "utf8"));
    }
  });

  it("includes the guides for game developers, with links that work inside the package", () => {
    const installed = join(folder, "node_modules/cos-gamenet");
    const guides = readdirSync(join(installed, "guides"));
    expect(guides).to.have.members(readdirSync(join(ROOT, "docs/guides/games")));
    const linked = ["README.md", ...guides.map((name) => `guides/${name}`)].flatMap((document) => {
      const links = readFileSync(join(installed, document), "utf8").matchAll(/\[[^\]]+\]\(([^)#:]+)[)#]/g);
      return Array.from(links, ([, path = ""]) => resolve(installed, document, "..", path));
    });
    expect(linked).to.include.members(["guides/rules.md", "README.md"].map((path) => resolve(installed, path)));
    expect(linked.filter((path) => !existsSync(path))).to.deep.equal([]);
  });

  it("creates a game from the template that passes its tests, type check and rules check without edits", async () => {
    const game = await createGame(studio, "connect-four");
    expect(readFileSync(join(game, ".npmrc"), "utf8")).to.contain("engine-strict=true");
    expect(await run(game, "npm", "test"))
      .to.contain("fail 0")
      .and.contain("ConnectFour");
    expect(await run(game, "npm", "run", "check")).to.contain("build/ConnectFour.json passed the rules check");
  });

  it("refuses to create a game in an existing folder or with an invalid npm package name", async () => {
    const command = join(folder, "node_modules/.bin/cos-gamenet");
    mkdirSync(join(folder, "taken"));
    for (const name of ["taken", "My Game"]) await rejects(run(folder, command, "create", name), name);
    expect(readdirSync(join(folder, "taken"))).to.deep.equal([]);
  });
});
