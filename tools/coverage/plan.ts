import { existsSync, readdirSync, statSync } from "node:fs";
import { join, posix, relative, resolve } from "node:path";

/** Folders of `contracts` without production code. */
const UNMEASURED: readonly string[] = ["mocks", "access"];

/** Sources that only contracts of other modules run: a measurement of one module leaves them out. */
export const SHARED: readonly string[] = [
  "token/Payouts.sol",
  "token/libraries/BoundedPayment.sol",
  "token/libraries/YearlyRate.sol",
];

/** Lists the modules: the folders of production contracts. */
export function modulesOf(root: string): readonly string[] {
  return readdirSync(join(root, "contracts")).filter(
    (entry) => !UNMEASURED.includes(entry) && statSync(join(root, "contracts", entry)).isDirectory(),
  );
}

/** Lists the modules' tests. The end-to-end tier is not measured: its models repeat what these tests do once. */
export function testsOf(root: string): readonly string[] {
  return modulesOf(root)
    .map((module) => `test/contracts/${module}`)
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
