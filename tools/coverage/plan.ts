import { existsSync, readdirSync, statSync } from "node:fs";
import { join, posix, relative, resolve } from "node:path";
import { moduleOf } from "../modules";

/** Folders of `contracts` without production code. */
const UNMEASURED: readonly string[] = ["mocks", "testing"];

/**
 * Source files that are executed only by contracts of other modules. They are excluded when coverage is measured for a
 * single module.
 */
export const SHARED: readonly string[] = [
  "token/Payouts.sol",
  "token/libraries/BoundedPayment.sol",
  "token/libraries/YearlyRate.sol",
];

/** Lists the folders of production contracts, relative to `contracts`. */
function foldersOf(root: string): readonly string[] {
  const foldersIn = (parent: string): readonly string[] =>
    readdirSync(join(root, "contracts", parent))
      .map((entry) => posix.join(parent, entry))
      .filter((folder) => !UNMEASURED.includes(folder) && statSync(join(root, "contracts", folder)).isDirectory());
  return foldersIn("").flatMap((folder) => (folder === "apps" ? foldersIn(folder) : folder));
}

/** Lists the names of the core modules and the optional applications. */
export const modulesOf = (root: string): readonly string[] => foldersOf(root).map(moduleOf);

/**
 * Lists the test files of all contract modules. End-to-end tests are not measured, because their model-based tests
 * repeat operations that these tests already cover.
 */
export function testsOf(root: string): readonly string[] {
  return foldersOf(root)
    .map((folder) => `test/contracts/${folder}`)
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map(
        (file) => `${folder}/${file.replaceAll("\\", "/")}`,
      ),
    )
    .filter((file) => file.endsWith(".test.ts"))
    .sort();
}

/**
 * Returns the modules' tests that match a file, a folder or a glob. Throws a RangeError if there are none.
 *
 * @param pattern A path relative to `root`, or an absolute one.
 */
export function testsMatching(root: string, pattern: string): readonly string[] {
  const path = relative(root, resolve(root, pattern)).replaceAll("\\", "/");
  const isGlob = /[*?[{]/.test(path);
  const tests = testsOf(root).filter((file) =>
    isGlob ? posix.matchesGlob(file, path) : `${file}/`.startsWith(`${path}/`),
  );
  if (tests.length > 0) return tests;
  throw new RangeError(
    `--testfiles ${pattern} matches no test in test/contracts/<module>. Only those tests can measure coverage, because ` +
      "instrumented contracts exceed the size and gas limits that other tests rely on.",
  );
}
