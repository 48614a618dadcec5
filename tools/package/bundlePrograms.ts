import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type BuildOptions, type Plugin } from "esbuild";
import type * as BundledTasks from "../../cli/tasks/bundledTasks";
import { CATALOG_FILE, TASKS_FILE } from "../../cli/tasks/taskCatalog";
import { PACKAGE_TASK_MODULES } from "../../tasks";
import { ENTRY_POINTS, bundleOptions, writeStartScripts } from "../build/bundleOptions";

const ROOT = resolve(__dirname, "../..");

const PROGRAMS = { ...ENTRY_POINTS.programs, ...ENTRY_POINTS.devnet, cosGamenetMain: "cli/cosGamenet.ts" };
/** Hardhat loads these with `require`. */
const HARDHAT_MODULES = { plugin: "cli/plugin.ts", hardhatConfig: "cli/hardhatConfig.ts" };

function substitute(filter: RegExp, file: string): Plugin {
  return {
    name: `substitute ${file}`,
    setup: (bundler) => bundler.onResolve({ filter }, () => ({ path: join(ROOT, file) })),
  };
}

/** Bundles the few modules of Hardhat that the tasks use, so that they do not depend on the version in a project. */
const hardhatModules: Plugin = {
  name: "hardhat-modules",
  setup: (bundler) => bundler.onResolve({ filter: /^hardhat\// }, ({ path }) => ({ path: require.resolve(path) })),
};

/** Gives hardhat-ethers, which is CommonJS, the same copy of ethers as the tasks. */
const oneEthers = substitute(/^ethers$/, "node_modules/ethers/lib.esm/index.js");

/** Bundles without minifying, and returns the source files. */
async function bundle(outdir: string, format: "esm" | "cjs", own: BuildOptions): Promise<readonly string[]> {
  const common = bundleOptions(outdir, format, own.plugins ?? []);
  const define = { ...common.define, PACKAGED: "true" };
  const { metafile } = await build({ ...common, ...own, plugins: common.plugins, define, metafile: true });
  return Object.keys(metafile.inputs).map((file) => join(ROOT, file));
}

async function bundleTasks(folder: string): Promise<readonly string[]> {
  const imports = PACKAGE_TASK_MODULES.map((module) => `import ${JSON.stringify(module)};`);
  const contents = [...imports, 'export * from "./cli/tasks/bundledTasks";'].join("\n");
  const files = await bundle(join(folder, "bin"), "esm", {
    stdin: { contents, resolveDir: ROOT },
    entryNames: "tasks",
    splitting: false,
    plugins: [substitute(/^hardhat\/config$/, "cli/tasks/taskRegistry.ts"), hardhatModules, oneEthers],
  });
  const { describeTasks } = (await import(pathToFileURL(join(folder, TASKS_FILE)).href)) as typeof BundledTasks;
  await writeFile(join(folder, CATALOG_FILE), JSON.stringify(describeTasks(), undefined, 2));
  return files;
}

/**
 * Writes the command, the programs, the tasks and the Hardhat plugin to `bin`, and returns their source files.
 * @param folder Takes the place of `dist/package`, and must be at the same depth.
 */
export async function bundlePrograms(folder: string): Promise<readonly string[]> {
  const outdir = join(folder, "bin");
  const prebuilt = substitute(/build\/targets\.cjs$/, "tools/package/prebuiltTargets.ts");
  const files = await Promise.all([
    bundle(outdir, "esm", { entryPoints: PROGRAMS, plugins: [prebuilt, hardhatModules] }),
    bundle(outdir, "cjs", { entryPoints: HARDHAT_MODULES, outExtension: { ".js": ".cjs" } }),
    bundleTasks(folder),
  ]);
  await writeStartScripts(PROGRAMS, outdir);
  await writeFile(join(outdir, "plugin.d.cts"), "export {};\n");
  return files.flat();
}
