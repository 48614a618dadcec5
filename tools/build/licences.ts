import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

/** The folder of the package that a file belongs to. */
const PACKAGE = /^[^\0]*node_modules\/(@[^/]+\/)?[^/]+/;
const LICENCE_FILE = /^(licen[cs]e|copying|notice)/i;
/** Captures the text under a README's heading about the licence. */
const LICENCE_SECTION = /\n#+ *licen[cs]e\b.*\n([^]*?)(?:\n#|$)/i;

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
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
  const manifest = JSON.parse(read("package.json")) as Manifest;
  const heading = `${manifest.name} ${manifest.version} (${manifest.license ?? "no declared license"})`;
  const files = readdirSync(folder).sort();
  const texts = files.filter((file) => LICENCE_FILE.test(file)).map(read);
  if (texts.length > 0) return [heading, ...texts].join("\n\n");

  const readme = files.find((file) => /^readme/i.test(file));
  return [heading, ...withoutLicenceFile(manifest, readme === undefined ? "" : read(readme))].join("\n\n");
}

/** Returns the paragraphs that say what a package without a licence file states about its author and its licence. */
function withoutLicenceFile({ author }: Manifest, readme: string): readonly string[] {
  const paragraphs = ["This package has no license file. The license above is the one that its package.json declares."];
  const name = typeof author === "string" ? author : author?.name;
  if (name !== undefined) paragraphs.push(`Author: ${name}`);
  const [, section] = LICENCE_SECTION.exec(readme) ?? [];
  if (section !== undefined) paragraphs.push("Its README says:", section.trim());
  return paragraphs;
}
