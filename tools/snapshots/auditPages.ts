import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { invariantsPage } from "../audit/invariants";
import { resultsPage } from "../audit/results";
import { scopePage } from "../audit/scope";

const ROOT = resolve(__dirname, "../..");

/** The generated pages that are committed, so that auditors can read them without building the site. */
export const AUDIT_PAGES = {
  "docs/security/scope.md": scopePage,
  "docs/security/invariants.md": invariantsPage,
  "docs/security/results.md": resultsPage,
};

/** Updates or checks the pages for auditors. Returns true if all of them were up to date. */
export function snapshotAuditPages(check: boolean): boolean {
  const results = Object.entries(AUDIT_PAGES).map(([page, generate]) => {
    const file = join(ROOT, page);
    const text = generate(ROOT);
    const isCurrent = existsSync(file) && readFileSync(file, "utf8") === text;
    console.log(`${page}: ${isCurrent ? "as before" : "changed"}`);
    if (!check) writeFileSync(file, text);
    return isCurrent;
  });
  return !results.includes(false);
}
