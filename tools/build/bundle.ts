import { readFile, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import { build, type Plugin } from "esbuild";
import { engines } from "../../package.json";
import { licencesOf } from "./licences";
import { NATIVE_PACKAGES } from "./nativePackages";
import { startScript } from "./startScript";

// Builder of the targets `programs` and `devnet` (see `targets.cjs`).

const ROOT = resolve(__dirname, "../..");

/**
 * The source file of each script, by target. A worker thread's script must have the name of its source file. A program's
 * script ends in {@link MAIN}, and is started by a script without that suffix, which first checks the version of Node.js.
 */
const ENTRY_POINTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  programs: {
    relayerMain: "relayer/cli.ts",
    siteMain: "services/cli.ts",
    threadProgram: "relayer/layer2/thread/threadProgram.ts",
    checkpointThread: "relayer/layer2/replica/checkpointThread.ts",
    replayThread: "services/web/daily/replayThread.ts",
    kzgThread: "relayer/layer2/kzg/kzgThread.ts",
    signatureThread: "relayer/layer2/signatures/signatureThread.ts",
  },
  devnet: { startMain: "devnet/start.ts", trialMain: "devnet/trial/trial.ts" },
};

const MAIN = "Main";

/** Packages that the local network loads from `node_modules`, because they find their own files by path. */
const DEVELOPMENT_TOOLS = ["esbuild", "hardhat"];
/** Packages that `pg`, `ws` and `debug` use only if they happen to be installed. */
const UNUSED_OPTIONAL_PACKAGES = ["pg-native", "bufferutil", "utf-8-validate", "supports-color"];

const relativeUrl = (from: string, to: string): string => relative(from, to).replaceAll(sep, "/");

/**
 * `require.resolve("./name")` locates a worker thread's script. All scripts are in one folder, so the call also works
 * in a bundle, provided that the thread is an entry point. This plugin fails the build if it is not.
 */
function threadScripts(entryPoints: Readonly<Record<string, string>>): Plugin {
  return {
    name: "thread-scripts",
    setup(bundler) {
      bundler.onResolve({ filter: /^\./ }, ({ kind, path, importer }) => {
        if (kind !== "require-resolve") return undefined;
        if (path.slice("./".length) in entryPoints) return { path, external: true };
        const text = `${relative(ROOT, importer)} starts the thread ${path}. Add it to ENTRY_POINTS in tools/build/bundle.ts.`;
        return { errors: [{ text }] };
      });
    },
  };
}

/** Keeps `__dirname` pointing at each module's source folder, so that relative paths mean the same in a bundle. */
function sourceDirectories(outdir: string): Plugin {
  return {
    name: "source-directories",
    setup(bundler) {
      bundler.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const source = await readFile(path, "utf8");
        if (!source.includes("__dirname")) return undefined;
        const directory = JSON.stringify(relativeUrl(outdir, dirname(path)));
        // The declaration shares the first line, so that line numbers in the source map stay correct.
        const declaration = `const __dirname = require("node:path").join(import.meta.dirname, ${directory});`;
        return { contents: declaration + source, loader: "default" };
      });
    },
  };
}

/** Lets the local network load `targets.cjs` from the checkout, so that it reuses the checks that its launcher made. */
function sharedBuildState(outdir: string): Plugin {
  const path = relativeUrl(outdir, join(__dirname, "targets.cjs"));
  return {
    name: "shared-build-state",
    setup: (bundler) => bundler.onResolve({ filter: /build\/targets\.cjs$/ }, () => ({ path, external: true })),
  };
}

async function bundle(entryPoints: Readonly<Record<string, string>>, outdir: string): Promise<void> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints,
    outdir,
    bundle: true,
    // Shared chunks let each process load only the service that it runs.
    splitting: true,
    format: "esm",
    platform: "node",
    target: engines.node.replace(">=", "node"),
    mainFields: ["module", "main"],
    external: [...NATIVE_PACKAGES, ...DEVELOPMENT_TOOLS, ...UNUSED_OPTIONAL_PACKAGES],
    banner: {
      js: 'import{createRequire as __createRequire}from"node:module";const require=__createRequire(import.meta.url);',
    },
    define: {
      __filename: "import.meta.filename",
      __dirname: "import.meta.dirname",
    },
    // Identifiers are not minified, because stack traces show them and oidc-provider reads the names of its classes.
    minifyWhitespace: true,
    lineLimit: 160,
    legalComments: "none",
    sourcemap: true,
    sourcesContent: false,
    metafile: true,
    logLevel: "warning",
    logOverride: { "import-is-undefined": "error" },
    plugins: [threadScripts(entryPoints), sourceDirectories(outdir), sharedBuildState(outdir)],
  });
  for (const name of Object.keys(entryPoints).filter((each) => each.endsWith(MAIN))) {
    await writeFile(join(outdir, `${name.slice(0, -MAIN.length)}.js`), startScript(`./${name}.js`));
  }
  const bundledFiles = Object.keys(metafile.inputs).map((file) => join(ROOT, file));
  await writeFile(join(outdir, "sources.json"), JSON.stringify(Object.keys(metafile.inputs).sort()));
  await writeFile(join(outdir, "licences.txt"), licencesOf(bundledFiles));
  await writeFile(join(outdir, "package.json"), '{ "type": "module" }\n');
}

const [target = "", outdir = ""] = process.argv.slice(2);
bundle(ENTRY_POINTS[target] ?? {}, outdir).catch((error: Error) => {
  // esbuild has already printed the errors that it found in the sources.
  if (!("errors" in error)) console.error(error);
  process.exitCode = 1;
});
