import { readFileSync } from "node:fs";
import { join, posix, relative, resolve } from "node:path";
import { nearest } from "../protocol/input/nearest";
import { moduleOf } from "./modules";

/** A Solidity source file. Paths are relative to `contracts`. */
export interface Source {
  readonly path: string;
  /** The names of the contracts, libraries and interfaces that it declares. */
  readonly contracts: readonly string[];
  /** The paths of the project's own sources that it imports. */
  readonly imports: readonly string[];
}

const DECLARATION = /^(?:abstract contract|contract|library|interface) (\w+)/gm;
const OWN_IMPORT = /^import\b[^;"']*["']((?:\.\.?|contracts)\/[^"']+)["']/gm;

/** Reads the declarations and imports of sources, given their paths below `contracts`. */
export function readSources(root: string, paths: readonly string[]): readonly Source[] {
  return paths.map((path) => {
    const text = readFileSync(join(root, "contracts", path), "utf8");
    const pathOf = (imported: string): string =>
      imported.startsWith(".") ? posix.join(posix.dirname(path), imported) : posix.relative("contracts", imported);
    return {
      path,
      contracts: Array.from(text.matchAll(DECLARATION), ([, name = ""]) => name),
      imports: Array.from(text.matchAll(OWN_IMPORT), ([, imported = ""]) => pathOf(imported)),
    };
  });
}

/** Splits arguments that list several subjects with commas. */
export const splitSubjects = (lists: readonly string[]): readonly string[] =>
  lists
    .flatMap((list) => list.split(","))
    .map((subject) => subject.trim())
    .filter((subject) => subject !== "");

const namesOf = ({ path, contracts }: Source): readonly string[] => [
  ...contracts,
  posix.basename(path, ".sol"),
  posix.basename(path),
  moduleOf(path),
];

function sourcesNamed(root: string, sources: readonly Source[], subject: string): readonly Source[] {
  const typedPath = subject.replaceAll("\\", "/");
  const folder = join(root, "contracts");
  const places = [root, folder].map((base) => relative(root, resolve(base, typedPath)).replaceAll("\\", "/"));
  const isInPlace = ({ path }: Source): boolean => places.some((place) => `contracts/${path}/`.startsWith(`${place}/`));
  const found = sources.filter((source) => namesOf(source).includes(subject) || isInPlace(source));
  if (found.length > 0) return found;

  const suggestion = nearest(posix.basename(typedPath, ".sol"), sources.flatMap(namesOf));
  const remedy =
    suggestion === undefined ? "Mocks and dependencies cannot be selected." : `Did you mean ${suggestion}?`;
  throw new RangeError(`${subject} is not a production contract, a module or a path in contracts. ${remedy}`);
}

/**
 * Returns the sources that a user has named. Throws a RangeError if a subject names none.
 *
 * @param subjects Each is the name of a contract or a module, or the path of a file or a folder. A path is absolute, or
 * relative to `root` or to `contracts`.
 */
export function selectSources(
  root: string,
  sources: readonly Source[],
  subjects: readonly string[],
): readonly Source[] {
  const selected = new Set(subjects.flatMap((subject) => sourcesNamed(root, sources, subject)));
  return sources.filter((source) => selected.has(source));
}

/** Returns the selected sources, and those that import one of them directly or indirectly. */
export function withImporters(selected: readonly Source[], sources: readonly Source[]): readonly Source[] {
  const paths = new Set(selected.map(({ path }) => path));
  // The loop also visits the paths that it adds.
  for (const imported of paths) {
    for (const { path } of sources.filter(({ imports }) => imports.includes(imported))) paths.add(path);
  }
  return sources.filter(({ path }) => paths.has(path));
}
