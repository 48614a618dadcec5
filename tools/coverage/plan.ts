import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { join, posix, relative, resolve } from "node:path";
import { allSources } from "../contractSources";
import { moduleOf } from "../modules";
import { withImporters, type Source } from "../sourceSelection";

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

/** Lists the sources whose coverage is measured, by their paths below `contracts`. */
export const measuredSources = (root: string): readonly string[] =>
  allSources(root).filter((path) => !UNMEASURED.includes(moduleOf(path)));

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

/** Returns the module that a file in `test/contracts` tests. */
export const moduleOfTest = (file: string): string => moduleOf(file.replace(/^test\/contracts\//, ""));

/** Returns the words in the titles of a test file's top-level suites. */
function titleWordsOf(text: string): readonly string[] {
  return Array.from(text.matchAll(/^describe\(\s*"(.*)"/gm)).flatMap(([, title = ""]) => title.split(/\W+/));
}

/** Returns the text of the helpers in `test/support` that a test file imports directly. */
function helpersOf(root: string, text: string): string {
  const files = Array.from(text.matchAll(/from "(?:\.\.\/)+(support\/.*)"/g), ([, path]) =>
    join(root, `test/${path}.ts`),
  );
  return files
    .filter((file) => existsSync(file))
    .map((file) => readFileSync(file, "utf8"))
    .join("\n");
}

/** The most test files in a round, after which a run can stop if they have covered the selected sources. */
const FILES_PER_ROUND = 12;

/**
 * Divides all contract tests into rounds, with those first that are most likely to cover the selected sources: the
 * tests whose titles name a selected contract or one that imports it, the other tests of its module, and the tests
 * that mention one of those contracts in their code or their helpers.
 */
export function roundsOf(
  root: string,
  selected: readonly Source[],
  sources: readonly Source[],
): readonly (readonly string[])[] {
  const ownNames = selected.flatMap(({ contracts }) => contracts);
  const allNames = withImporters(selected, sources).flatMap(({ contracts }) => contracts);
  const rankOf = (file: string): number => {
    const text = readFileSync(join(root, file), "utf8");
    const titleWords = titleWordsOf(text);
    const code = text + helpersOf(root, text);
    if (ownNames.some((name) => titleWords.includes(name))) return 0;
    if (allNames.some((name) => titleWords.includes(name))) return 1;
    if (selected.some(({ path }) => moduleOf(path) === moduleOfTest(file))) return 2;
    return allNames.some((name) => code.includes(name)) ? 3 : 4;
  };
  const groups = [...Map.groupBy(testsOf(root), rankOf)].sort(([one], [other]) => one - other);
  return groups.flatMap(([, files]) => {
    const rounds = Map.groupBy(files, (_file, index) => Math.floor(index / FILES_PER_ROUND));
    return [...rounds.values()];
  });
}
