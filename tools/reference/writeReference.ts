import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, posix, resolve } from "node:path";
import { tasks } from "hardhat";
import { ROLES } from "../../deploy/roles/roles";
import { invariantsPage } from "../audit/invariants";
import { readResults, renderResults } from "../audit/results";
import { PROJECT_PAGES, titleOf } from "../docs/markdown";
import { programPages, tasksPage } from "./commands";
import { configurationPages } from "./configuration";
import { buildOf } from "./contracts/build";
import { constantsPage } from "./contracts/constants";
import { contractReference } from "./contracts/pages";
import { errorsPage } from "./errors";
import { indexerApiPage } from "./indexerApi";
import { monitoringPages } from "./monitoring";
import { dutiesPage, routesPage, storesPage } from "./programs";
import { resultPages } from "./results";
import { rolesPage } from "./roles";
import type { Pages } from "../docs/blocks";

// Writes the pages of the documentation site that are generated and not committed. `npm run docs` runs it.

const ROOT = resolve(__dirname, "../..");
const DOCS = join(ROOT, "docs");
const REFERENCE = join(DOCS, "reference");

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/** Runs TypeDoc, which is configured in `docs/typedoc.json`, and returns the pages that it wrote. */
function sdkPages(): Pages {
  execFileSync(process.execPath, ["node_modules/typedoc/bin/typedoc"], { cwd: DOCS, stdio: "inherit" });
  rmSync(join(REFERENCE, "sdk/README.md"));
  const files = readdirSync(join(REFERENCE, "sdk")).map((file) => `sdk/${file}`);
  return new Map(
    files.map((file) => {
      const text = readFileSync(join(REFERENCE, file), "utf8");
      return [file, text.replace(/^# /, "# cos-gamenet/").replace(/<br ?\/?>|<a id=".*?"><\/a>/g, " ")];
    }),
  );
}

/** Lists pages as links, with one item per folder if they are two levels deep. */
function linksTo(pages: Pages): string {
  const items = new Map<string, string[]>();
  for (const [path, text] of pages) {
    const [, group, nested] = path.split("/");
    const label = nested === undefined ? path : `**${group}**`;
    items.getOrInsert(label, []).push(`[${titleOf(text)}](${path})`);
  }
  const lines = Array.from(items, ([label, links]) => `- ${pages.has(label) ? "" : `${label}: `}${links.join(", ")}`);
  return `${lines.sort().join("\n")}\n`;
}

/** Copies the repository's top-level documents into the site, and adjusts their relative links. */
function copyProjectPages(): void {
  for (const [source, page] of Object.entries(PROJECT_PAGES)) {
    const toRoot = posix.relative(posix.dirname(page), ".");
    const text = readFileSync(join(ROOT, source), "utf8");
    write(join(ROOT, page), text.replace(/\]\((?![a-z]+:|#)/g, `](${toRoot}/`));
  }
}

async function main(): Promise<void> {
  for (const name of readdirSync(REFERENCE)) {
    if (name !== "README.md") rmSync(join(REFERENCE, name), { recursive: true });
  }
  const build = buildOf(ROOT);
  const { pages: contracts, problems } = contractReference(build, ROLES);
  if (problems.length > 0) throw new Error(`Fix the NatSpec of these functions:\n${problems.join("\n")}`);

  // Each key names a section of docs/reference/README.md, which includes the links to that section's pages.
  const sections: Readonly<Record<string, Pages>> = {
    contracts,
    sdk: sdkPages(),
    "tasks-and-commands": new Map([
      ["commands/hardhat.md", tasksPage(Object.values(tasks))],
      ...(await programPages()),
    ]),
    configuration: configurationPages(ROOT),
    "http-apis": new Map([
      ["routes.md", routesPage()],
      ["indexer-api.md", indexerApiPage()],
    ]),
    "stores-and-duties": new Map([
      ["stores.md", storesPage()],
      ["duties.md", dutiesPage()],
    ]),
    errors: new Map([["errors.md", errorsPage()]]),
    "metrics-and-alerts": monitoringPages(),
    "roles-and-constants": new Map([
      ["roles.md", rolesPage()],
      ["constants.md", constantsPage(ROOT, build)],
    ]),
    invariants: new Map([["invariants.md", invariantsPage(ROOT)]]),
    "test-results": new Map([["test-results.md", renderResults(readResults(ROOT))]]),
    benchmarks: resultPages(ROOT),
  };
  for (const [name, pages] of Object.entries(sections)) {
    for (const [path, text] of pages) write(join(REFERENCE, path), text);
    write(join(REFERENCE, `${name}.links`), linksTo(pages));
  }
  copyProjectPages();
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 1;
});
