import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { SAMPLES_FILE, type Sample } from "../protocol/api/hostedGames";
import { PAGE_PATHS_FILE, type GameName } from "../protocol/api/siteNetwork";
import { GAME_FILE, packGame } from "../sdk/command/packGame";
import { ROUTES } from "./src/shell/routes";

const DIST = join(__dirname, "dist");
/** Build folder of this process: others may serve or build the same pages meanwhile. */
const DRAFT = `${DIST}.${process.pid}`;
const SAMPLES = join(__dirname, "samples");
const TEXTS = /\.(js|json|css|html|svg)$/;

/** Builds the pages into `web/dist`. */
async function buildPages(): Promise<void> {
  // Vite is an ES module. This file is none.
  const { build } = await import("vite");
  const samples = packSamples();
  await build({
    configFile: false,
    root: __dirname,
    logLevel: "warn",
    oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
    // The content security policy forbids data URLs.
    build: { outDir: DRAFT, emptyOutDir: true, target: "es2022", assetsInlineLimit: 0, reportCompressedSize: false },
  });
  writeFileSync(join(DRAFT, PAGE_PATHS_FILE), JSON.stringify(["/", ...Object.keys(ROUTES)]));
  compress();
  writeSamples(await samples);
  replacePages();
}

/** Packs the games of `samples` as `cos-gamenet publish` packs a studio's. */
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
    const gzipped = gzipSync(files.get(manifest.board.cid) as Uint8Array);
    writeFileSync(join(DRAFT, "files", `${manifest.board.cid}.gz`), gzipped);
    report(gzipped, `the board of ${path}`);
    return { path, cid, manifest, contract: source.contract as GameName };
  });
  writeFileSync(join(DRAFT, SAMPLES_FILE), JSON.stringify(samples));
}

function report(gzipped: Uint8Array, name: string): void {
  if (process.argv.includes("--sizes")) console.log(`${(gzipped.length / 1_024).toFixed(1).padStart(6)} kB  ${name}`);
}

/** Replaces the served pages by the new build. */
function replacePages(): void {
  const old = `${DRAFT}.old`;
  if (existsSync(DIST)) renameSync(DIST, old);
  renameSync(DRAFT, DIST);
  rmSync(old, { recursive: true, force: true });
}

/** Writes a brotli and a gzip file beside each text, so that the server need not compress at request time. */
function compress(): void {
  for (const file of readdirSync(DRAFT, { recursive: true, encoding: "utf8" })) {
    if (!TEXTS.test(file)) continue;
    const text = readFileSync(join(DRAFT, file));
    const gzipped = gzipSync(text, { level: 9 });
    writeFileSync(join(DRAFT, `${file}.br`), brotliCompressSync(text));
    writeFileSync(join(DRAFT, `${file}.gz`), gzipped);
    report(gzipped, file);
  }
}

buildPages().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
