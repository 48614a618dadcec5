import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { describeError } from "../../runtime/errors";
import { requireProgram } from "../../runtime/programs";

const PACKAGES = resolve(__dirname, "../../node_modules");

/** Returns the name of Foundry's npm package that contains anvil for a platform. */
export function anvilPackage(platform: NodeJS.Platform, architecture: NodeJS.Architecture): string {
  return `@foundry-rs/anvil-${platform}-${architecture === "x64" ? "amd64" : architecture}`;
}

/**
 * Returns the anvil program from the optional npm package, or else a supported version from the PATH.
 *
 * The environment variable `FORBID_ANVIL` makes this function throw. `npm test` sets it, so that a test that depends
 * on anvil fails on every machine, and not only on those without anvil.
 * @param packages The `node_modules` folder to search.
 */
export function findAnvil(packages = PACKAGES, environment = process.env): string {
  if (environment.FORBID_ANVIL) {
    throw new Error(
      "Cannot start anvil because FORBID_ANVIL is set. Tests outside test/e2e must pass without anvil: " +
        "use startHardhatNode, or move the test to test/e2e/anvil.",
    );
  }
  const name = anvilPackage(process.platform, process.arch);
  const packaged = join(packages, name, "bin", process.platform === "win32" ? "anvil.exe" : "anvil");
  if (existsSync(packaged)) return packaged;
  try {
    requireProgram("anvil", environment);
    return "anvil";
  } catch (cause) {
    const problem = `This command needs anvil, but the optional package ${name} is not installed.`;
    throw new Error(`${problem} ${describeError(cause)}`, { cause });
  }
}
