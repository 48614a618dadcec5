import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { withAuditPages } from "./auditPages";
import { referenceOf } from "./pages";

/** Writes `docs/reference`, and exits with 1 if a function has no comment. */
const REPOSITORY = resolve(__dirname, "../..");
const FOLDER = join(REPOSITORY, "docs/reference");

function main(): void {
  const threatModel = withAuditPages(REPOSITORY, "THREAT_MODEL.md");
  const { pages, unexplained } = referenceOf(REPOSITORY, threatModel);
  mkdirSync(FOLDER, { recursive: true });
  for (const name of readdirSync(FOLDER).filter((file) => !pages.has(file))) rmSync(join(FOLDER, name));
  for (const [name, text] of pages) {
    writeFileSync(join(FOLDER, name), text);
    console.log(`docs/reference/${name}: ${text.split("\n").length} lines`);
  }
  for (const { declaredIn, signature } of unexplained)
    console.error(`${declaredIn}.${signature} has no comment, or one with two tags in a line`);
  if (unexplained.length > 0) process.exitCode = 1;
}

main();
