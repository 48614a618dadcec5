import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

/** The folder of the package that a file belongs to. */
const PACKAGE = /^[^\0]*node_modules\/(@[^/]+\/)?[^/]+/;

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license: string;
}

/**
 * Returns the licence notices that must accompany a bundle of `files`: the project's own, and one for each package that
 * the files belong to.
 */
export function licencesOf(files: Iterable<string>): string {
  const folders = new Set([...files].flatMap((file) => PACKAGE.exec(file.replaceAll("\\", "/"))?.[0] ?? []));
  const notices = [...new Set([...folders].map(noticeOf))].sort();
  const source =
    "This software contains the packages below, unchanged. npm has the source of each, by name and version.";
  return [noticeOf(join(__dirname, "../..")), source, ...notices].join(`\n\n${"=".repeat(40)}\n\n`);
}

function noticeOf(folder: string): string {
  const read = (file: string): string => readFileSync(join(folder, file), "utf8").trim();
  const { name, version, license } = JSON.parse(read("package.json")) as Manifest;
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  return [`${name} ${version} (${license})`, ...files.sort().map(read)].join("\n\n");
}
