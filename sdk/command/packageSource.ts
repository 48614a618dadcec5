import { existsSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { decodeText } from "../../protocol/input/decodeText";
import { readProjectFile } from "./projectFile";

interface Lockfile {
  readonly packages?: Readonly<Record<string, { readonly resolved?: string }>>;
}

/** Matches the URL of a tarball, or a Git URL that ends with a commit. */
const PINNED_URL = /^https?:\/\/|^git(\+\w+)?:\/\/.*#[\da-f]{40,64}$/;

/**
 * Returns the npm specifier with which another project installs the same package: the tarball or Git commit that npm
 * has recorded, or else the package's own folder. It is never a version, because npm would look that up in the public
 * registry, where anyone could publish the package's name.
 * @param folder The real path of the folder that has the package's `package.json`.
 */
export function packageSource(folder: string): string {
  return recordedSource(folder) ?? fileSpecifier(folder);
}

const fileSpecifier = (path: string): string => `file:${path.replaceAll(sep, "/")}`;

/** Removes the user name and password of an HTTP URL, because the game's `package.json` will be committed. */
const withoutLogin = (url: string): string => url.replace(/(?<=^(git\+)?https?:\/\/)[^/]*@/, "");

function recordedSource(folder: string): string | undefined {
  const depth = folder.lastIndexOf(`${sep}node_modules${sep}`);
  if (depth < 0) return undefined;
  // npm keeps this file up to date in a project and in the cache of `npx`, but not in a global installation.
  const project = folder.slice(0, depth + 1);
  const lockfile = join(project, "node_modules/.package-lock.json");
  if (!existsSync(lockfile)) return undefined;

  const { packages } = JSON.parse(decodeText(readProjectFile(lockfile))) as Lockfile;
  const resolved = packages?.[relative(project, folder).replaceAll(sep, "/")]?.resolved ?? "";
  // The query of a download link is usually a signature or a token.
  if (resolved.includes("?")) return undefined;
  if (PINNED_URL.test(resolved)) return withoutLogin(resolved);
  if (!resolved.startsWith("file:")) return undefined;
  const path = resolve(project, resolved.slice("file:".length));
  return existsSync(path) ? fileSpecifier(path) : undefined;
}
