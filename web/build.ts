import { existsSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, gzipSync } from "node:zlib";
import type { Plugin } from "vite";
import { buildArtifacts, type ArtifactSource } from "../deploy/contracts";
import { lastPacked, presentArtifacts } from "../deploy/build/packedArtifacts";

const DIST = join(__dirname, "dist");
/** Build folder of this process: others may serve or build the same pages meanwhile. */
const DRAFT = `${DIST}.${process.pid}`;
const RULES = "virtual:sample-rules";
const TEXTS = /\.(js|css|html|svg)$/;

/** Builds the pages into `web/dist`; the sample games' rules come from `artifacts`. */
async function buildPages(artifacts: ArtifactSource): Promise<void> {
  // Vite is an ES module. This file is none: the modules of `deploy` would not know their folder.
  const { build } = await import("vite");
  await build({
    configFile: false,
    root: __dirname,
    logLevel: "warn",
    plugins: [sampleRules(artifacts)],
    oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
    // The content security policy forbids data URLs.
    build: { outDir: DRAFT, emptyOutDir: true, target: "es2022", assetsInlineLimit: 0, reportCompressedSize: false },
  });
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

/** The bytecode of the sample games, for the boards on which players practise. */
function sampleRules(artifacts: ArtifactSource): Plugin {
  return {
    name: "sample-rules",
    resolveId: (id) => (id === RULES ? `\0${RULES}` : undefined),
    async load(id) {
      if (id !== `\0${RULES}`) return undefined;
      const games = ["TicTacToe", "RockPaperScissors", "LiarsDice"] as const;
      const codes = games.map(async (name) => [name, (await artifacts(name)).deployedBytecode] as const);
      return `export const codes = ${JSON.stringify(Object.fromEntries(await Promise.all(codes)))}`;
    },
  };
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

async function main(): Promise<void> {
  // Never compiles contracts, so that the pages appear at once: takes the packed build, or the last compilation if that
  // is stale.
  const packed = await lastPacked();
  const built = buildArtifacts();
  await buildPages(
    await presentArtifacts(
      (name) => built(name).catch(() => packed(name)),
      async () => undefined,
    ),
  );
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
