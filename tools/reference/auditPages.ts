import { readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { appFiles } from "../modules";

/** Returns the paths of the applications' `AUDIT.md` files, which continue the documents for auditors in `docs`. */
export const auditPages = (root: string): readonly string[] =>
  ["contracts/apps", "protocol/apps"].flatMap((parent) => appFiles(join(root, parent), "AUDIT.md"));

/** Reads an application's page, and rewrites its links as if the page were in `docs`. */
export function readFromDocs(root: string, page: string): string {
  const fromDocs = (path: string): string =>
    relative(join(root, "docs"), path === "" ? page : join(dirname(page), path)).replaceAll("\\", "/");
  return readFileSync(page, "utf8").replace(/(?<=\]\()(?!https?:)[^)#]*/g, fromDocs);
}

/** Reads a document in `docs`, such as `THREAT_MODEL.md`, followed by the pages of all applications. */
export const withAuditPages = (root: string, document: string): string =>
  [
    readFileSync(join(root, "docs", document), "utf8"),
    ...auditPages(root).map((page) => readFromDocs(root, page)),
  ].join("\n");
