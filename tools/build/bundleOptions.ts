import { readFile, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import type { BuildOptions, PartialMessage, Plugin } from "esbuild";
import { engines } from "../../package.json";
import { NATIVE_PACKAGES } from "./nativePackages";
import { startScript } from "./startScript";

// How the programs are bundled, for a checkout and for the npm package alike.

const ROOT = resolve(__dirname, "../..");

export type EntryPoints = Readonly<Record<string, string>>;

/** The source file of each worker thread. Its script must have the same name. */
const THREADS: EntryPoints = {
  threadProgram: "relayer/layer2/thread/threadProgram.ts",
  checkpointThread: "relayer/layer2/replica/checkpointThread.ts",
  replayThread: "services/web/daily/replayThread.ts",
  kzgThread: "relayer/layer2/kzg/kzgThread.ts",
  signatureThread: "relayer/layer2/signatures/signatureThread.ts",
};

/**
 * The source file of each script, by target. A program's script ends in {@link MAIN}, and is started by a script without
 * that suffix, which first checks the version of Node.js.
 */
export const ENTRY_POINTS: Readonly<Record<string, EntryPoints>> = {
  programs: { relayerMain: "relayer/cli.ts", siteMain: "services/cli.ts", ...THREADS },
  devnet: {
    startMain: "devnet/start.ts",
    trialMain: "devnet/trial/trial.ts",
    rehearsalMain: "devnet/rehearsal/rehearsal.ts",
  },
};

const MAIN = "Main";

/** Packages that are loaded from `node_modules`, because they find their own files by path. */
const DEVELOPMENT_TOOLS = ["esbuild", "hardhat", "lightningcss"];
/** Packages that `pg`, `ws` and `debug` use only if they happen to be installed. */
const UNUSED_OPTIONAL_PACKAGES = ["pg-native", "bufferutil", "utf-8-validate", "supports-color"];

export const relativeUrl = (from: string, to: string): string => relative(from, to).replaceAll(sep, "/");

/**
 * `require.resolve("./name")` locates a worker thread's script. All scripts are in one folder, so the call also works
 * in a bundle, provided that the thread is an entry point.
 */
const threadScripts: Plugin = {
  name: "thread-scripts",
  setup(bundler) {
    // Each import that matches the filter costs a call from esbuild's process into this one.
    const filter = new RegExp(`^\\./(${Object.keys(THREADS).join("|")})$`);
    bundler.onResolve({ filter }, ({ kind, path }) =>
      kind === "require-resolve" ? { path, external: true } : undefined,
    );
  },
};

/** Returns an error for each thread that a module starts, but that is not an entry point. */
function unknownThreads(path: string, source: string): PartialMessage[] {
  const started = [...source.matchAll(/^[^*\n]*require\.resolve\("\.\/(\w+)"\)/gm)].map(([, name = ""]) => name);
  const advice = "Add it to THREADS in tools/build/bundleOptions.ts.";
  const unknown = started.filter((name) => !(name in THREADS));
  return unknown.map((name) => ({ text: `${relative(ROOT, path)} starts the thread ${name}. ${advice}` }));
}

/**
 * Checks each module's threads, and keeps its `__dirname` pointing at its source folder, so that relative paths mean the
 * same in a bundle.
 */
function sourceDirectories(outdir: string, format: Format): Plugin {
  const bundleFolder = format === "esm" ? "import.meta.dirname" : "module.path";
  return {
    name: "source-directories",
    setup(bundler) {
      bundler.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const source = await readFile(path, "utf8");
        const errors = unknownThreads(path, source);
        if (errors.length > 0) return { errors };
        if (!source.includes("__dirname")) return undefined;
        const directory = JSON.stringify(relativeUrl(outdir, dirname(path)));
        // The declaration shares the first line, so that line numbers in the source map stay correct.
        const declaration = `const __dirname = require("node:path").join(__bundleFolder, ${directory});`;
        return { contents: declaration + source, loader: "default" };
      });
      bundler.initialOptions.define = { ...bundler.initialOptions.define, __bundleFolder: bundleFolder };
    },
  };
}

type Format = "esm" | "cjs";

const ESM_OPTIONS = {
  // Shared chunks let each process load only the service that it runs.
  splitting: true,
  banner: {
    js: 'import{createRequire as __createRequire}from"node:module";const require=__createRequire(import.meta.url);',
  },
  define: { __filename: "import.meta.filename", __dirname: "import.meta.dirname" },
} satisfies BuildOptions;

/**
 * Returns the options of a bundle that runs in Node.js.
 * @param plugins They take precedence over the standard ones.
 */
export function bundleOptions(outdir: string, format: Format, plugins: readonly Plugin[]) {
  return {
    absWorkingDir: ROOT,
    outdir,
    bundle: true,
    format,
    platform: "node",
    target: engines.node.replace(">=", "node"),
    mainFields: ["module", "main"],
    external: [...NATIVE_PACKAGES, ...DEVELOPMENT_TOOLS, ...UNUSED_OPTIONAL_PACKAGES],
    ...(format === "esm" && ESM_OPTIONS),
    legalComments: "none",
    metafile: true,
    logLevel: "warning",
    logOverride: { "import-is-undefined": "error" },
    plugins: [...plugins, threadScripts, sourceDirectories(outdir, format)],
  } satisfies BuildOptions;
}

/** Writes the script that starts each program among the entry points. */
export async function writeStartScripts(entryPoints: EntryPoints, outdir: string): Promise<void> {
  for (const name of Object.keys(entryPoints).filter((each) => each.endsWith(MAIN))) {
    const script = `#!/usr/bin/env node\n${startScript(`./${name}.js`)}`;
    await writeFile(join(outdir, `${name.slice(0, -MAIN.length)}.js`), script, { mode: 0o755 });
  }
}
