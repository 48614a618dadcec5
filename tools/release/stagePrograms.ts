import { cpSync, existsSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { NATIVE_PACKAGES } from "../build/nativePackages";
import { sourceCommit } from "../build/sourceCommit.cjs";
import { TARGETS, ensureBuilt } from "../build/targets.cjs";
import { ROOT, readManifest } from "./manifest";
import { copyShipped, documentationPages } from "./shippedFiles";

/** Files that operators need beside the programs. Each has the same path in the archive as in the repository. */
const SUPPORTING_FILES = [
  "CHANGELOG.md",
  "LICENSE",
  "ops",
  "relayer/config.example.yaml",
  "services/config.example.yaml",
];
/** Deployment files of the public networks, which `init` reads. They are included once they have been committed. */
const PUBLIC_DEPLOYMENTS = ["bsc", "bscTestnet"].map((network) => `deploy/deployments/${network}.json`);

/**
 * Fills `folder` with everything that a server needs apart from Node.js: the bundles, the web app, and the native
 * packages that are installed for this platform.
 */
export async function stagePrograms(folder: string): Promise<void> {
  const copy = (source: string, path: string, filter?: (file: string) => boolean): void =>
    cpSync(source, join(folder, path), { recursive: true, dereference: true, ...(filter && { filter }) });
  const isVisible = (file: string): boolean => !basename(file).startsWith(".");
  const [programs, web] = await Promise.all([ensureBuilt("programs"), ensureBuilt("web")]);
  copy(programs, TARGETS.programs.output, isVisible);
  copy(web, TARGETS.web.output, isVisible);
  // The programs' messages link to the documentation.
  for (const path of [...SUPPORTING_FILES, ...documentationPages(ROOT)]) copyShipped(ROOT, path, join(folder, path));
  for (const path of PUBLIC_DEPLOYMENTS.filter((each) => existsSync(join(ROOT, each)))) copy(join(ROOT, path), path);
  for (const installed of withDependencies(NATIVE_PACKAGES)) {
    copy(installed, relative(ROOT, installed), (file) => isNeeded(installed, file));
  }
  cpSync(join(__dirname, "programs.README.md"), join(folder, "README.md"));

  // The scripts make the commands in the guides and in error messages work in the archive too.
  const scripts = { relayer: "node dist/bin/relayer.js", site: "node dist/bin/site.js" };
  const { name, version, license, engines } = readManifest(ROOT);
  const manifest = { name, version, gitHead: sourceCommit(ROOT), private: true, license, engines, scripts };
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
}

/** Returns false for a package's nested packages, and for what node-gyp leaves behind when it compiles an addon. */
function isNeeded(packageFolder: string, file: string): boolean {
  const [top] = relative(packageFolder, file).split(sep);
  const isCompilerOutput = top === "build" && existsSync(join(packageFolder, "binding.gyp"));
  if (isCompilerOutput) return file.endsWith(".node") || statSync(file).isDirectory();
  return top !== "node_modules";
}

/** Returns the folders of the given packages and of all that they depend on, skipping those of other platforms. */
function withDependencies(names: readonly string[]): ReadonlySet<string> {
  const folders = new Set(names.flatMap((each) => findInstalled(each, ROOT) ?? []));
  for (const folder of folders) {
    const manifest = readManifest(folder);
    for (const dependency of Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies })) {
      const installed = findInstalled(dependency, folder);
      if (installed !== undefined) folders.add(installed);
    }
  }
  return folders;
}

/** Finds a package as Node does, by searching each `node_modules` from `folder` up to the repository's root. */
function findInstalled(packageName: string, folder: string): string | undefined {
  const candidate = join(folder, "node_modules", packageName);
  if (existsSync(join(candidate, "package.json"))) return candidate;
  return folder === ROOT ? undefined : findInstalled(packageName, dirname(folder));
}
