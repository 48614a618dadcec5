import { readFileSync } from "node:fs";
import { join } from "node:path";
import { HASH_COMMAND, hashSources, productionContracts } from "../contractSources";
import { readRecord, type CoverageRecord } from "../coverage/record";
import { code, fenced, pageOf, table } from "../docs/blocks";
import { alignedTable } from "../docs/generatedParts";
import { anchorOf } from "../docs/markdown";
import { GAS_RECORD, type GasRun } from "../hardhat/gasRecord";
import { moduleFolderOf, moduleOf } from "../modules";
import { SOURCES, summary as mutationSummary } from "../mutation/record";
import { PLANTED_RECORD, PROOFS_RECORD, type PlantResult, type ProveRun, type SuiteResult } from "../prove/record";
import type { Recorded, Run } from "../runRecord";
import { SLITHER_RECORD, type SlitherRun } from "../slither/record";
import {
  MAX_CODE_BYTES,
  coverageSection,
  gasSection,
  mutationSection,
  plantedSection,
  proofsSection,
  sizesSection,
  slitherSection,
  type ContractSize,
  type MutationCounts,
  type Section,
} from "./resultSections";

/** Everything that the results page shows. A record is undefined if its command has never run to its end. */
export interface Results {
  /** The hash of the current sources. */
  readonly sources: string;
  readonly coverage: CoverageRecord;
  readonly slither: Recorded<SlitherRun> | undefined;
  readonly proofs: Recorded<ProveRun<SuiteResult>> | undefined;
  readonly planted: Recorded<ProveRun<PlantResult>> | undefined;
  readonly coreMutation: readonly MutationCounts[];
  readonly appMutation: readonly MutationCounts[];
  readonly sizes: readonly ContractSize[];
  readonly gas: Recorded<GasRun> | undefined;
}

type Status = "Passed" | "Failed" | "Incomplete" | "Stale" | "Missing";

interface Check extends Section {
  readonly title: string;
  readonly command: string;
  readonly status: Status;
}

/** The warnings at the top of the page, each with the statuses that cause it. */
const WARNINGS: readonly (readonly [string, readonly Status[]])[] = [
  ["**This page is stale.** These checks have no result for the current contracts:", ["Stale", "Missing"]],
  ["**Some checks failed** on the current contracts:", ["Failed"]],
  ["**Some checks are incomplete** for the current contracts:", ["Incomplete"]],
];

const MUTATION_INTRODUCTION =
  "[Mutation testing](../security/testing.md#mutation-testing) changes one line of the [selected contracts](../../tools/mutation/targets.ts)\n" +
  "at a time, and expects a test to fail. The score is the share of killed mutants among the killed, surviving and untried\n" +
  "ones. These results are tracked per file instead of by the hash above: if a mutated line changes, all of the file's\n" +
  "mutants count as untried again.";

/** Describes a recorded run, which counts only if it ran on the sources with the hash `current`. */
function recordedCheck<Stored extends Run & { readonly sources?: string }>(
  record: Stored | undefined,
  current: string,
  render: (record: Stored) => Section,
): Section & Pick<Check, "status"> {
  if (record === undefined) {
    return { status: "Missing", summary: "No result", blocks: ["**No complete run has been recorded.**"] };
  }
  const { summary, blocks } = render(record);
  if (record.sources === current) return { status: record.passed ? "Passed" : "Failed", summary, blocks };
  const origin = record.sources === undefined ? "whose hash is unknown" : `with the hash ${code(record.sources)}`;
  return {
    status: "Stale",
    summary,
    blocks: [`**These results are stale.** They are for sources ${origin}.`, ...blocks],
  };
}

function mutationCheck(title: string, modules: readonly MutationCounts[], introduction: string): Check {
  const { summary, blocks } = mutationSection(modules);
  const completion = modules.some(({ untried }) => untried > 0) ? "Incomplete" : "Passed";
  const status = modules.some(({ survived }) => survived > 0) ? "Failed" : completion;
  return { title, command: "npm run mutation", status, summary, blocks: [introduction, ...blocks] };
}

/** Lists the checks in the order of the page, which has its longest tables at the end. */
function checksOf(results: Results): readonly Check[] {
  const { sources, slither, proofs, planted, sizes, gas } = results;
  // A coverage run is recorded only if it passes.
  const coverage = { ...results.coverage, passed: true };
  return [
    { title: "Coverage", command: "npm run coverage", ...recordedCheck(coverage, sources, coverageSection) },
    { title: "Slither", command: "npm run slither", ...recordedCheck(slither, sources, slitherSection) },
    mutationCheck("Mutation testing of the core", results.coreMutation, MUTATION_INTRODUCTION),
    mutationCheck(
      "Mutation testing of the applications",
      results.appMutation,
      "The optional applications are [out of the scope](../security/scope.md#out-of-scope) of the first audit.",
    ),
    { title: "Fuzzing and proofs", command: "npm run prove", ...recordedCheck(proofs, sources, proofsSection) },
    {
      title: "Planted bugs",
      command: "npm run prove -- --planted",
      ...recordedCheck(planted, sources, plantedSection),
    },
    {
      title: "Contract sizes",
      command: "npm run snapshot -- size",
      status: sizes.every(({ bytes }) => bytes <= MAX_CODE_BYTES) ? "Passed" : "Failed",
      ...sizesSection(sizes),
    },
    { title: "Gas", command: "npm run gas", ...recordedCheck(gas, sources, gasSection) },
  ];
}

const linkTo = ({ title }: Check): string => `[${title}](#${anchorOf(title)})`;

const statusOf = ({ status }: Check): string => (status === "Passed" ? status : `**${status}**`);

function warningsOf(checks: readonly Check[]): readonly string[] {
  const warnings = WARNINGS.flatMap(([warning, statuses]) => {
    const affected = checks.filter(({ status }) => statuses.includes(status));
    return affected.length === 0 ? [] : [`${warning} ${affected.map(linkTo).join(", ")}.`];
  });
  return warnings.length === 0 ? [] : [`> ${warnings.join("\n>\n> ")}`];
}

/** Renders the results page. It contains no date or commit, so the same results always give the same text. */
export function renderResults(results: Results): string {
  const checks = checksOf(results);
  const rows = checks.map((check) => [linkTo(check), statusOf(check), check.summary]);
  return pageOf([
    "# Test results",
    ...warningsOf(checks),
    "This page shows the recorded results of the project's own checks on its contracts. They do not replace an external\n" +
      "audit. [How the code is tested](../security/testing.md) explains each method and its limits, and the\n" +
      "[audit guide](../security/audit-guide.md#reproduce-the-results) shows how to reproduce the results.",
    ...table(["Check", "Status", "Result"], rows),
    "## Source hash",
    `The current sources of the contracts have the hash ${code(results.sources)}.\n` +
      "To recompute it, run this in the repository's root:",
    fenced("sh", HASH_COMMAND),
    "A result is stale if it was recorded for another hash. The hash does not cover the tests, the compiler settings or the\n" +
      "dependencies.",
    ...checks.flatMap(({ title, command, blocks }) => [`## ${title}`, `Command: ${code(command)}`, ...blocks]),
  ]);
}

/** Renders the summary that the page of benchmarks shows. */
export function summarizeResults(results: Results): string {
  const rows = checksOf(results).map((check) => [check.title, statusOf(check), check.summary, code(check.command)]);
  return [
    alignedTable(["Check", "Status", "Result", "Command"], rows),
    `The contracts' sources have the hash ${code(results.sources)}, which this command prints:`,
    fenced("sh", HASH_COMMAND),
  ].join("\n\n");
}

function readSizes(root: string): readonly ContractSize[] {
  const paths = productionContracts(root);
  const sizes = JSON.parse(readFileSync(join(root, "tools/snapshots/size.json"), "utf8")) as Record<string, number>;
  return Object.entries(sizes).map(([name, bytes]) => {
    const path = paths.get(name);
    if (path === undefined) throw new Error(`${name} no longer exists. Run npm run snapshot -- size audit.`);
    return { name, module: moduleFolderOf(path), bytes };
  });
}

/** Reads the recorded results, and hashes the current sources. */
export function readResults(root: string): Results {
  const mutation = mutationSummary();
  const mutationOf = (sources: readonly string[]): readonly MutationCounts[] =>
    mutation.filter(({ module }) => sources.some((source) => moduleOf(source) === module));
  return {
    sources: hashSources(root),
    coverage: readRecord(),
    slither: SLITHER_RECORD.read(root),
    proofs: PROOFS_RECORD.read(root),
    planted: PLANTED_RECORD.read(root),
    coreMutation: mutationOf(SOURCES.filter((source) => !source.startsWith("apps/"))),
    appMutation: mutationOf(SOURCES.filter((source) => source.startsWith("apps/"))),
    sizes: readSizes(root),
    gas: GAS_RECORD.read(root),
  };
}
