import { readFile, readdir } from "node:fs/promises";
import { posix } from "node:path";

/** Folders with sources or documents. */
const FOLDERS = "contracts deploy devnet docs examples ops protocol relayer runtime sdk services tasks test tools web";

/** Returns the paths of the files in the root and in those folders, except installed and built ones. */
export async function projectFiles(): Promise<readonly string[]> {
  const nested = await Promise.all(
    FOLDERS.split(" ").map(async (folder) => {
      const entries = await readdir(folder, { recursive: true });
      return entries.map((entry) => posix.join(folder, entry.replaceAll("\\", "/")));
    }),
  );
  return [...(await readdir(".")), ...nested.flat()].filter((path) => !/(^|\/)(node_modules|dist)\//.test(path));
}

/** Returns the paths of all documents. */
export async function documents(): Promise<readonly string[]> {
  return (await projectFiles()).filter((path) => path.endsWith(".md"));
}

/** Returns a heading's anchor as on GitHub: lower case, without punctuation, hyphens for spaces. */
export function anchorOf(heading: string): string {
  const words = heading.replace(/\[([^\]]*)\]\([^)]*\)/g, "$1").replaceAll("`", "");
  return words
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .replaceAll(" ", "-");
}

/** Returns the commands under a heading of the second level, each with the comment behind it. */
export async function commandsUnder(document: string, heading: string): Promise<readonly string[]> {
  const text = await readFile(document, "utf8");
  const [, block = ""] = /```sh\n([\s\S]*?)```/.exec(text.slice(text.indexOf(`## ${heading}\n`))) ?? [];
  return block.trimEnd().split("\n");
}
