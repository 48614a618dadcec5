import { readFile } from "node:fs/promises";

/** Returns the commands in all `sh` blocks of a second-level section, each with the comment that follows it. */
export async function commandsUnder(document: string, heading: string): Promise<readonly string[]> {
  const section = (await readFile(document, "utf8")).split(`\n## ${heading}\n`)[1]?.split("\n## ")[0];
  if (section === undefined) throw new Error(`${document} has no section "${heading}"`);
  return [...section.matchAll(/```sh\n([\s\S]*?)```/g)].flatMap(([, block = ""]) => block.trimEnd().split("\n"));
}
