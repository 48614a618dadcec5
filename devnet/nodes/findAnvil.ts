import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { describeError } from "../../runtime/errors";
import { requireProgram } from "../../runtime/programs";

/** The `node_modules` folders in which Node.js looks for the product's packages. npm may install them in any. */
const PACKAGE_FOLDERS = createRequire(__filename).resolve.paths("@foundry-rs") ?? [];

/** Returns the name of Foundry's npm package that contains anvil for a platform. */
export function anvilPackage(platform: NodeJS.Platform, architecture: NodeJS.Architecture): string {
  return `@foundry-rs/anvil-${platform}-${architecture === "x64" ? "amd64" : architecture}`;
}

/**
 * Returns the anvil program from the optional npm package, or else a supported version from the PATH.
 *
 * The environment variable `FORBID_ANVIL` makes this function throw. `npm test` sets it, so that a test that depends
 * on anvil fails on every machine, and not only on those without anvil.
 * @param folders The `node_modules` folders to search.
 */
export function findAnvil(folders: readonly string[] = PACKAGE_FOLDERS, environment = process.env): string {
  if (environment.FORBID_ANVIL) {
    throw new Error(
      "Cannot start anvil because FORBID_ANVIL is set. Tests outside test/e2e must pass without anvil: " +
        "use startHardhatNode, or move the test to test/e2e/anvil.",
    );
  }
  const name = anvilPackage(process.platform, process.arch);
  const program = join(name, "bin", process.platform === "win32" ? "anvil.exe" : "anvil");
  const packaged = folders.map((folder) => join(folder, program)).find(existsSync);
  if (packaged !== undefined) return packaged;
  try {
    requireProgram("anvil", environment);
    return "anvil";
  } catch (cause) {
    const problem = `This command needs anvil, but the optional package ${name} is not installed.`;
    throw new Error(`${problem} ${describeError(cause)}`, { cause });
  }
}
