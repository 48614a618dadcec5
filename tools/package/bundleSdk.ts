import { execFile } from "node:child_process";
import { globSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join, parse, resolve } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { dependencies } from "../../package.json";

const ROOT = resolve(__dirname, "../..");
const EXPORTS = readdirSync(join(ROOT, "sdk/exports")).map((file) => join(ROOT, "sdk/exports", file));
/** The studio's subcommands, and the page that `dev` bundles. */
const COMMAND = ["sdk/command/cosGamenet.ts", "sdk/command/devPage.ts"].map((path) => join(ROOT, path));
/** Matches a relative import in a type declaration file. */
const IMPORT = /(from "|import\(")(\.[^"]+)"/g;

async function compile(outdir: string): Promise<void> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: [...EXPORTS, ...COMMAND].map((entry) => ({ in: entry, out: parse(entry).name })),
    outdir,
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2022",
    platform: "neutral",
    // A studio's bundler then shares these with the studio's own code.
    external: ["node:*", ...Object.keys(dependencies)],
    sourcemap: true,
    charset: "utf8",
    metafile: true,
    logLevel: "warning",
  });
  const foreign = Object.keys(metafile.inputs).find((file) => file.includes("node_modules"));
  if (foreign !== undefined) throw new Error(`The SDK imports ${foreign}. Move its package to "dependencies".`);
}

/** Writes the type declarations. Their relative imports get a file extension, because Node.js requires one. */
async function declare(outDir: string): Promise<void> {
  const config = `${outDir}.json`;
  const emit = { noEmit: false, declaration: true, emitDeclarationOnly: true, rootDir: ROOT, outDir };
  const compilerOptions = { ...emit, types: ["node"] };
  writeFileSync(config, JSON.stringify({ extends: join(ROOT, "tsconfig.json"), compilerOptions, include: EXPORTS }));
  const compiler = join(ROOT, "node_modules/typescript-native/bin/tsc");
  await promisify(execFile)(process.execPath, [compiler, "--project", config]);
  rmSync(config);
  for (const file of globSync("**/*.d.ts", { cwd: outDir }).map((path) => join(outDir, path))) {
    writeFileSync(file, readFileSync(file, "utf8").replace(IMPORT, '$1$2.js"'));
  }
}

/** Writes the SDK's modules and source maps to `sdk`, and their declarations to `types`. */
export async function bundleSdk(folder: string): Promise<void> {
  await Promise.all([compile(join(folder, "sdk")), declare(join(folder, "types"))]);
  // Bundlers read this file, and then leave out the modules that a game does not use.
  writeFileSync(join(folder, "sdk/package.json"), '{ "type": "module", "sideEffects": false }\n');
}
