import { createHash } from "node:crypto";
import { chmodSync, readFileSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join, posix, sep } from "node:path";
import { create } from "tar";

/** Modification time of every archived file. A fixed time makes the same contents give the same checksum. */
const FIXED_TIME = new Date("2000-01-01T00:00:00Z");

/** Lists the files below `folder` in sorted order, as relative paths with forward slashes. */
function filesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => statSync(join(folder, path)).isFile())
    .map((path) => path.replaceAll(sep, "/"))
    .sort();
}

/** Writes a reproducible `.tar.gz` archive that unpacks into one folder with the same name as `folder`. */
export async function writeArchive(folder: string, file: string): Promise<void> {
  const below = readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => path.replaceAll(sep, "/"));
  const entries = ["", ...below.sort()];
  // The permissions must not depend on the umask of whoever builds the release.
  for (const path of entries.map((entry) => join(folder, entry))) {
    chmodSync(path, statSync(path).isFile() ? 0o644 : 0o755);
  }
  const paths = entries.map((entry) => posix.join(basename(folder), entry));
  await create(
    { file, cwd: dirname(folder), gzip: true, portable: true, noDirRecurse: true, mtime: FIXED_TIME },
    paths,
  );
}

/** Returns the SHA-256 hashes of the files below `folder`, in the format that `sha256sum --check` reads. */
export function checksumsOf(folder: string): string {
  const hashOf = (path: string): string =>
    createHash("sha256")
      .update(readFileSync(join(folder, path)))
      .digest("hex");
  return filesBelow(folder)
    .map((path) => `${hashOf(path)}  ${path}\n`)
    .join("");
}
