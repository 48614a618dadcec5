import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { summary } from "../mutation/record";
import { provenance } from "../provenance";
import { pageOf, type Outcome } from "./page";
import { runStep, type Step } from "./step";

// Entry point of `npm run audit:report`. It runs every step even if an earlier one fails, and exits with code 1 if any
// failed.

const FOLDER = resolve(__dirname, "../../.data/audit");

const snapshot = (title: string, view: string): Step => ({
  title,
  command: `npm run snapshot -- --check ${view}`,
  summary: /\d+ contracts/,
  product: `tools/snapshots/${view}.json`,
});

/** The steps of the report. Slither runs first, so that a missing installation is reported immediately. */
const STEPS: readonly Step[] = [
  { title: "Static analysis", command: "npm run slither", summary: /^Slither .*/m, product: "slither.triage.json" },
  snapshot("Code sizes", "size"),
  snapshot("Storage layouts", "layout"),
  { title: "Coverage", command: "npm run coverage", summary: /^[\d.]+ % of lines.*/m, product: "coverage" },
  { title: "Gas by function", command: "npm run gas", summary: /\d+ passing/ },
  { title: "Invariant fuzzing and proofs", command: "npm run prove", summary: /^Result: .*/m },
  { title: "Planted bugs", command: "npm run prove -- --planted", summary: /^Result: .*/m },
];

const DOCUMENTS = ["audit-guide", "scope", "threat-model", "known-issues", "admin-powers", "invariants", "testing"];

async function main(): Promise<void> {
  const origin = provenance();
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  const outcomes: Outcome[] = [];
  for (const step of STEPS) {
    console.log(`\n${step.title} (${outcomes.length + 1} of ${STEPS.length}, after ${Math.round(process.uptime())} s)`);
    outcomes.push(await runStep(step, FOLDER, process.stdout));
  }
  const documents = ["../../SECURITY.md", ...DOCUMENTS.map((name) => `../../docs/security/${name}.md`)];
  const page = join(FOLDER, "index.html");
  writeFileSync(page, pageOf({ ...origin, outcomes, mutation: summary(), documents }));
  for (const each of outcomes) console.log(`${each.title}: ${each.passed ? "passed" : "FAILED"}. ${each.summary}`);
  console.log(`The report is at ${pathToFileURL(page).href} (${Math.round(process.uptime())} s)`);
  if (outcomes.some(({ passed }) => !passed)) process.exitCode = 1;
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
