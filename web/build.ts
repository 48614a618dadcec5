import { existsSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { PAGE_PATHS_FILE } from "../protocol/api/siteNetwork";
import { ROUTES } from "./src/shell/routes";

const DIST = join(__dirname, "dist");
/** Build folder of this process: others may serve or build the same pages meanwhile. */
const DRAFT = `${DIST}.${process.pid}`;
const TEXTS = /\.(js|json|css|html|svg)$/;

/** Builds the pages into `web/dist`. */
async function buildPages(): Promise<void> {
  // Vite is an ES module. This file is none.
  const { build } = await import("vite");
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
  replacePages();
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
    if (process.argv.includes("--sizes")) console.log(`${(gzipped.length / 1_024).toFixed(1).padStart(6)} kB  ${file}`);
  }
}

buildPages().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
