import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { build as bundle } from "esbuild";
import type { Plugin } from "vite" with { "resolution-mode": "import" };
import { SAMPLES_FILE, type Sample } from "../protocol/api/hostedGames";
import { PAGE_PATHS_FILE, WORLD_FILE, type GameName } from "../protocol/api/siteNetwork";
import { BROWSER_CHECK, BROWSER_TARGET } from "../protocol/minimumBrowser";
import { compileCss } from "../sdk/command/compileCss";
import { GAME_FILE } from "../sdk/command/gameFile";
import { packGame } from "../sdk/command/packGame";
import { licencesOf } from "../tools/build/licences";
import { ROUTES } from "./src/app/routes";

// Builds the `web` target. The build system (see `tools/build/targets.cjs`) passes the output folder as the first
// argument.

const [DRAFT = ""] = process.argv.slice(2);
const SAMPLES = join(__dirname, "samples");
const TEXTS = /\.(js|json|css|html|svg)$/;

/** The frame of all pages, and the modules for which another page would otherwise load the home page's chunk. */
const SHELL = /(src.(app.start|ui.parts|chain.Starting|account.PlayerLink|chain.games)|api.hostedGames)\.tsx?$/;
const ETHERS_BASICS = /ethers.lib\.esm.(address.address|hash.id|utils.maths|constants.(addresses|hashes))\.js$/;
const STAKING_ABIS =
  /abi.(cosStaking|delegation|merkleAirdrop|nodeStaking|releaseSchedule|revenueSplitter|validatorRegistry|vesting)\.ts/;
const STAKING_CLIENTS = /(sdk.staking.(stakingErrors|\w+Client)|features.earn.(pools|delegations))\.ts$/;
const CLIENT_BASICS =
  /chain.(preparedCall|boundContract|batchedReader|noExplanations)\.ts$|(tokenTransferErrors|requireReceiver)\.ts$/;
const ACCOUNT_FRAME = /src.account.(AccountFrame|wallets.(Unfinished|PartialPayment))\.tsx$/;
const EVENT_SENTENCES = /features.(explorer.sentences|\w+.explorer)\.ts$/;
const INBOX_SOURCES =
  /features.(inbox.(InboxWatch|sources)|.+\binbox|people.savings.watched)\.tsx?$|(api.(invitations|lobby)|account.chatAccount)\.ts$/;
/**
 * Groups of modules that always load together, and therefore compress better as one chunk. Groups are filled in this
 * order, and by default each also includes its modules' imports.
 */
const CHUNKS = [
  { name: "settings", tags: ["$initial" as const] },
  { name: "shell", test: SHELL },
  { name: "home", test: /features.home./ },
  { name: "errors", test: /src.chain.(useAction|explain)\.tsx?$/ },
  { name: "hashing", test: ETHERS_BASICS },
  { name: "abiCoder", test: /protocol.contractAbi\.ts$/ },
  { name: "wallets", test: /src.account.wallets.walletChoices\.ts$|src.chain.wallet\.ts$/ },
  { name: "site", test: /src.chain.currentSite\.ts$/ },
  { name: "transactions", test: /src.chain.(transact|spend)\.ts$/ },
  { name: "stakingAbis", test: STAKING_ABIS, includeDependenciesRecursively: false },
  { name: "staking", test: STAKING_CLIENTS, includeDependenciesRecursively: false },
  { name: "clients", test: CLIENT_BASICS, includeDependenciesRecursively: false },
  { name: "spendable", test: /src.(account|chain).spendable\.tsx?$/, includeDependenciesRecursively: false },
  { name: "frame", test: ACCOUNT_FRAME, includeDependenciesRecursively: false },
  { name: "sentences", test: EVENT_SENTENCES, includeDependenciesRecursively: false },
  { name: "inbox", test: INBOX_SOURCES, includeDependenciesRecursively: false },
  {
    name: "directory",
    test: /features.(directory.(AppsPage|coreEntries)|\w+.directory)\.tsx?$/,
    includeDependenciesRecursively: false,
  },
  { name: "three", test: /node_modules.three./ },
];

/** Replaces the SDK's solver of the proof of work with one that runs the same code in a worker. */
const SOLVE_IN_WORKER = {
  name: "solve-in-worker",
  enforce: "pre" as const,
  resolveId: (source: string) => (source === "./solveChallenge" ? join(__dirname, "src/chain/solveInWorker.ts") : null),
};

const SDK_CLIENTS = /sdk.(bridge|governance|market|staking)./;

/** Keeps the explanations of contract errors out of the pages that use the SDK's clients. */
const EXPLAIN_ON_DEMAND: Plugin = {
  name: "explain-on-demand",
  enforce: "pre",
  resolveId(source, importer = "") {
    const isExplanation = source.includes("/contractErrors/") && SDK_CLIENTS.test(importer);
    return isExplanation ? join(__dirname, "src/chain/noExplanations.ts") : null;
  },
};

/** Runs the browser check before the web app's own script. The web server's policy allows it by its hash. */
const CHECK_BROWSER: Plugin = {
  name: "check-browser",
  transformIndexHtml: (html) => html.replace("</title>", () => `</title><script>${BROWSER_CHECK}</script>`),
};

/** The code behind the main tabs and the sign-in sheet, which most visitors open. */
const PRELOADED = /src.(account|app|features.(home|play|market|earn|wallet|inbox|world.WorldPage))\b/;
/** The pages in those folders that most visitors never open. */
const RARELY_OPENED = /\b(Account|Bridge|Components|Grant|Player)Page\.tsx$/;

/**
 * Chooses the lazy chunks whose imports are downloaded in parallel with them. The first page's script has to list those
 * imports, which for all pages would be a tenth of its size. Other chunks find their imports as they load.
 */
function selectivePreloading() {
  const preloaded = new Set<string>();
  /** The shell and its imports, which have loaded before any other chunk is requested. */
  let loaded: readonly string[] = [];
  const plugin: Plugin = {
    name: "selective-preloading",
    generateBundle(_options, files) {
      for (const file of Object.values(files)) {
        if (file.type !== "chunk" || RARELY_OPENED.test(file.facadeModuleId ?? "")) continue;
        if (file.name === "shell") loaded = [file.fileName, ...file.imports];
        if (file.moduleIds.some((id) => PRELOADED.test(id))) preloaded.add(file.fileName);
      }
    },
  };
  const resolveDependencies = (file: string, imports: string[]): string[] => {
    if (loaded.includes(file)) return imports;
    return preloaded.has(file) ? imports.filter((each) => !loaded.includes(each)) : [];
  };
  return { plugin, resolveDependencies };
}

async function buildWebApp(): Promise<void> {
  // Vite is an ES module and this file is CommonJS, so it needs a dynamic import.
  const { build } = await import("vite");
  const samples = packSamples();
  const world = packWorld();
  // Game boards are bundled separately, but use no package that the web app does not.
  const bundled: string[] = [];
  const collect = {
    name: "collect",
    renderChunk: (_code: string, { moduleIds }: { moduleIds: string[] }) => void bundled.push(...moduleIds),
  };
  const chinese = mergeChinese();
  const { plugin: preloading, resolveDependencies } = selectivePreloading();
  await build({
    plugins: [collect, CHECK_BROWSER, SOLVE_IN_WORKER, EXPLAIN_ON_DEMAND, preloading],
    worker: { plugins: () => [collect] },
    define: { CHINESE_PATH: JSON.stringify(chinese.path) },
    configFile: false,
    root: __dirname,
    logLevel: "warn",
    oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
    // Never inline assets, because the Content Security Policy forbids data URLs.
    build: {
      outDir: DRAFT,
      emptyOutDir: true,
      target: BROWSER_TARGET,
      assetsInlineLimit: 0,
      // A browser without module preloading still loads every chunk, so the polyfill is not worth its size.
      modulePreload: { polyfill: false, resolveDependencies },
      reportCompressedSize: false,
      chunkSizeWarningLimit: 700,
      rolldownOptions: {
        // glTF Transform imports Node's modules only in a class that the web app does not use.
        external: (id, importer) => id.startsWith("node:") && importer?.includes("@gltf-transform") === true,
        checks: { bundlerTimings: false },
        // The initial bundle lists every chunk, so short file names make it smaller.
        output: { chunkFileNames: "assets/[hash:7].js", codeSplitting: { groups: CHUNKS } },
      },
    },
  });
  writeFileSync(join(DRAFT, chinese.path), chinese.json);
  const paths = ["/", ...ROUTES.map(({ pattern }) => pattern)];
  writeFileSync(join(DRAFT, PAGE_PATHS_FILE), JSON.stringify(paths));
  await bundle({
    entryPoints: [join(__dirname, "serviceWorker/serviceWorker.ts")],
    bundle: true,
    minify: true,
    outfile: join(DRAFT, "service-worker.js"),
    target: BROWSER_TARGET,
    format: "iife",
    define: { PAGE_SEGMENTS: JSON.stringify([...new Set(paths.map((path) => path.split("/")[1]))]) },
  });
  writeFileSync(join(DRAFT, "licences.txt"), licencesOf(bundled));
  compress();
  writeFileSync(join(DRAFT, WORLD_FILE), await world);
  writeFileSync(join(DRAFT, `${WORLD_FILE}.gz`), gzipSync(await world));
  writeSamples(await samples);
}

/** Merges the Chinese translations of all folders into one file, whose path contains a hash of its content. */
function mergeChinese(): { readonly path: string; readonly json: string } {
  const source = join(__dirname, "src");
  const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith("zh.json"));
  const catalogues = files.sort().map((file) => JSON.parse(readFileSync(join(source, file), "utf8")));
  const json = JSON.stringify(Object.assign({}, ...catalogues));
  return { path: `/assets/zh-${createHash("sha256").update(json).digest("hex").slice(0, 8)}.json`, json };
}

/**
 * Builds the standalone world viewer, a single HTML file that can be opened from a local folder. Its Content Security
 * Policy allows only its own inline scripts.
 */
async function packWorld(): Promise<string> {
  const { outputFiles } = await bundle({
    entryPoints: [join(__dirname, "src/features/world/standalone.tsx")],
    bundle: true,
    minify: true,
    write: false,
    outdir: "unused",
    target: BROWSER_TARGET,
    format: "iife",
  });
  const [script = "", style = ""] = [".js", ".css"].map(
    (end) => outputFiles.find(({ path }) => path.endsWith(end))?.text,
  );
  const hashes = [BROWSER_CHECK, script].map(
    (each) => `'sha256-${createHash("sha256").update(each).digest("base64")}'`,
  );
  const policy = `default-src 'none'; script-src ${hashes.join(" ")}; style-src 'unsafe-inline'; connect-src http: https: ws: wss:`;
  return `<!doctype html><html lang="en"><meta charset="utf-8"><meta http-equiv="content-security-policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>COS GameNet</title>
<script>${BROWSER_CHECK}</script><style>${compileCss(style)}</style><body><script>${script}</script></body></html>`;
}

/** Packs the sample games in `samples`, in the same way that `cos-gamenet publish` packs a studio's game. */
function packSamples() {
  const paths = readdirSync(SAMPLES)
    .sort()
    .filter((path) => existsSync(join(SAMPLES, path, GAME_FILE)));
  return Promise.all(paths.map(async (path) => ({ path, ...(await packGame(join(SAMPLES, path))) })));
}

function writeSamples(packed: Awaited<ReturnType<typeof packSamples>>): void {
  mkdirSync(join(DRAFT, "files"));
  const samples = packed.map(({ path, cid, manifest, source, files }): Sample => {
    for (const [name, bytes] of files) writeFileSync(join(DRAFT, "files", name), bytes);
    const gzipped = gzipSync(files.get(manifest.board.cid) as Uint8Array, { level: 9 });
    writeFileSync(join(DRAFT, "files", `${manifest.board.cid}.gz`), gzipped);
    return { path, cid, manifest, contract: source.contract as GameName };
  });
  writeFileSync(join(DRAFT, SAMPLES_FILE), JSON.stringify(samples));
}

/** Writes a gzip version next to each text file, so that the server does not have to compress per request. */
function compress(): void {
  const files = readdirSync(DRAFT, { recursive: true, encoding: "utf8" }).filter((file) => TEXTS.test(file));
  for (const file of files) {
    writeFileSync(join(DRAFT, `${file}.gz`), gzipSync(readFileSync(join(DRAFT, file)), { level: 9, memLevel: 6 }));
  }
}

buildWebApp().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
