import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { version } from "../../package.json";
import { brokenNames, describeBrokenNames } from "./brokenNames";
import { formatList, parseList } from "./nameList";
import { nextList } from "./nextList";
import { readProduct } from "./product";
import type { ReleasedNames } from "./publicName";
import { ROOT, readText } from "./repository";
import { readUserDocuments } from "./userDocuments";

export const LIST = "test/released/publicNames.txt";

/** Reads the committed list. A missing list is an error, so deleting it does not start a new one. */
export const readList = (): ReleasedNames => parseList(readText(LIST));

/** Throws if the product breaks a released name for which the changelog gives no upgrade step. */
export function checkNames(): void {
  const list = readList();
  const broken = brokenNames(list, readProduct(), readText("CHANGELOG.md"));
  if (broken.length > 0) throw new Error(describeBrokenNames(broken, list.release));
}

/** Replaces the committed list with that of the version in `package.json`. */
export function recordNames(): void {
  const changelog = readText("CHANGELOG.md");
  const list = nextList(readList(), { version, product: readProduct(), changelog, documents: readUserDocuments() });
  writeFileSync(join(ROOT, LIST), formatList(list));
}
