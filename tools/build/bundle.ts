import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { build, type Plugin } from "esbuild";
import { ENTRY_POINTS, bundleOptions, relativeUrl, writeStartScripts, type EntryPoints } from "./bundleOptions";
import { licencesOf } from "./licences";

// Builder of the targets `programs` and `devnet` (see `targets.cjs`). The programs run as bundles so that no compiler
// is loaded into a process that holds a validator's key. The bundler follows `import`, but not `createRequire`.

const ROOT = resolve(__dirname, "../..");

/** Lets the local network load `targets.cjs` from the checkout, so that it reuses the checks that its launcher made. */
function sharedBuildState(outdir: string): Plugin {
  const path = relativeUrl(outdir, join(__dirname, "targets.cjs"));
  return {
    name: "shared-build-state",
    setup: (bundler) => bundler.onResolve({ filter: /build\/targets\.cjs$/ }, () => ({ path, external: true })),
  };
}

async function bundle(entryPoints: EntryPoints, outdir: string): Promise<void> {
  const { metafile } = await build({
    ...bundleOptions(outdir, "esm", [sharedBuildState(outdir)]),
    entryPoints,
    // Identifiers are not minified, because stack traces show them and oidc-provider reads the names of its classes.
    minifyWhitespace: true,
    lineLimit: 160,
    sourcemap: true,
    sourcesContent: false,
  });
  await writeStartScripts(entryPoints, outdir);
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
