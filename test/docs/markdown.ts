import { readdir } from "node:fs/promises";
import { posix } from "node:path";

/** Folders with sources or documents. */
const FOLDERS = "contracts deploy devnet docs examples ops protocol relayer runtime sdk services tasks test tools web";

/** Matches the paths of installed packages, build output and generated pages. */
const GENERATED = /(^|\/)(node_modules|dist)$|^docs\/(project$|reference\/(?!README\.md))/;

async function entriesBelow(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  const nested = entries.map(async (entry) => {
    const path = posix.join(folder, entry.name);
    return GENERATED.test(path) ? [] : [path, ...(entry.isDirectory() ? await entriesBelow(path) : [])];
  });
  return (await Promise.all(nested)).flat();
}

/** Returns the paths of the files in the root and in those folders, except installed and generated ones. */
export async function projectFiles(): Promise<readonly string[]> {
  return [...(await readdir(".")), ...(await Promise.all(FOLDERS.split(" ").map(entriesBelow))).flat()];
}

/** Returns the paths of all documents. */
export async function documents(): Promise<readonly string[]> {
  return (await projectFiles()).filter((path) => path.endsWith(".md"));
}
