import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempDisposableSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { Argument, Command } from "commander";
import { checksumsOf, writeArchive } from "./archive";
import { ROOT, readManifest } from "./manifest";
import { stagePrograms } from "./stagePrograms";

// Entry point of `npm run release`.

const { name, version } = readManifest(ROOT);
const DEFAULT_OUTPUT = join(ROOT, "dist/release");

/** Lets `stage` fill a temporary folder, and packs that folder as `<output>/<archiveName>.tar.gz`. */
async function pack(output: string, archiveName: string, stage: (folder: string) => Promise<void>): Promise<void> {
  using temporary = mkdtempDisposableSync(join(tmpdir(), "release-"));
  const folder = join(temporary.path, archiveName);
  await stage(folder);
  await writeArchive(folder, join(output, `${archiveName}.tar.gz`));
}

/** Each part writes one file into the output folder. */
const PARTS = {
  programs: (output: string) =>
    pack(output, `${name}-programs-${version}-${process.platform}-${process.arch}`, stagePrograms),
  sdk: async (output: string) => {
    execFileSync(process.execPath, ["--require", "tsx/cjs", "tools/package/pack.ts", output], { cwd: ROOT });
  },
  // Loaded on demand, because the container image builds the programs without the contracts' sources.
  contracts: async (output: string) =>
    pack(output, `${name}-contracts-${version}`, (await import("./stageContracts")).stageContracts),
};
type Part = keyof typeof PARTS;
const ALL_PARTS = Object.keys(PARTS) as Part[];

async function buildRelease(parts: readonly Part[], options: { readonly output?: string }): Promise<void> {
  const output = resolve(options.output ?? DEFAULT_OUTPUT);
  if (output === DEFAULT_OUTPUT) rmSync(output, { recursive: true, force: true });
  if (existsSync(output) && readdirSync(output).length > 0) {
    throw new Error(`Cannot write a release to ${output} because it is not empty. Choose an empty or new folder.`);
  }
  mkdirSync(output, { recursive: true });
  for (const part of parts.length === 0 ? ALL_PARTS : parts) {
    console.log(`Packing the ${part}...`);
    await PARTS[part](output);
  }
  const checksums = checksumsOf(output);
  writeFileSync(join(output, "SHA256SUMS"), checksums);
  console.log(`\n${checksums}\nThe release is in ${output}`);
}

new Command("release")
  .description("Builds the programs for this platform, the npm package and the contract artifacts, with checksums.")
  .addArgument(new Argument("[parts...]", "parts to build (default: all)").choices(ALL_PARTS))
  .option("-o, --output <folder>", "empty folder to write to (default: dist/release)")
  .action(buildRelease)
  .parseAsync()
  .catch((error: Error) => {
    console.error(error.message);
    process.exitCode = 1;
  });
