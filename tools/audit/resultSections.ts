import { MAX_TRANSACTION_GAS } from "../../protocol/chains";
import { tables, type CoverageSnapshot } from "../coverage/snapshot";
import { percent } from "../coverage/stats";
import { cell, code, headed, table } from "../docs/blocks";
import type { GasRun, GasUsage } from "../hardhat/gasRecord";
import type { PlantResult, ProveRun, SuiteResult } from "../prove/record";
import type { SlitherRun } from "../slither/record";

/** The content of one section of the results page. */
export interface Section {
  /** One line for the summary table. */
  readonly summary: string;
  readonly blocks: readonly string[];
}

/** The number of a module's mutants with each result. */
export interface MutationCounts {
  readonly module: string;
  readonly mutants: number;
  readonly killed: number;
  readonly equivalent: number;
  readonly stillborn: number;
  readonly survived: number;
  readonly untried: number;
}

export interface ContractSize {
  readonly name: string;
  /** The folder of its module, below `contracts`. */
  readonly module: string;
  readonly bytes: number;
}

/** The size limit for runtime code (EIP-170). */
export const MAX_CODE_BYTES = 24_576;

const number = (value: number | bigint): string => value.toLocaleString("en");
const sum = <Row>(rows: readonly Row[], count: (row: Row) => number): number =>
  rows.reduce((total, row) => total + count(row), 0);
const passedOf = (results: readonly { readonly passed: boolean }[]): string =>
  `${results.filter(({ passed }) => passed).length} of ${results.length}`;

export function coverageSection(coverage: CoverageSnapshot): Section {
  const { lines, branches } = coverage.total;
  return {
    summary: `${percent(lines)}% of lines, ${percent(branches)}% of branches`,
    blocks: [
      "These are the lines and branches that the tests in `test/contracts` execute, in the core and in the optional\n" +
        "applications. An assembly block counts as one line. Code that no test reaches is listed with the reason.",
      tables(coverage),
    ],
  };
}

export function slitherSection({ version, detectors, unusedReasons }: SlitherRun): Section {
  const findings = sum(detectors, (each) => each.findings);
  const unexplained = sum(detectors, (each) => each.unexplained);
  const rows = detectors.map((each) => [code(each.check), each.impact, `${each.findings}`, `${each.unexplained}`]);
  return {
    summary: `${findings} findings, ${unexplained} unexplained`,
    blocks: [
      `Slither ${version} analyzed the core and the optional applications. [\`slither.triage.json\`](../../slither.triage.json)\n` +
        "gives the reason why each finding is accepted, and the applications have their own triage files in\n" +
        "[`tools/apps`](../../tools/apps). A finding without a reason is unexplained. The impact is Slither's rating of the\n" +
        "detector, and `not-analysed` counts the functions that Slither skipped. Some detectors are\n" +
        "[turned off](../security/testing.md#static-analysis).",
      ...table(
        ["Detector", "Impact", "Findings", "Unexplained"],
        [...rows, ["**Total**", "", `${findings}`, `${unexplained}`]],
      ),
      ...(unusedReasons > 0 ? [`**${unusedReasons} of the triage entries match no finding.**`] : []),
    ],
  };
}

function propertyList({ name, method, properties }: SuiteResult): readonly string[] {
  const items = properties.map((property) => `- ${method === "symbolic" ? code(property) : property}`);
  return [`### Properties of ${name}`, items.join("\n")];
}

export function proofsSection({ results, seed, runs, depth }: ProveRun<SuiteResult>): Section {
  const count = (method: SuiteResult["method"]): number =>
    new Set(results.flatMap((suite) => (suite.method === method ? suite.properties : []))).size;
  const rows = results.map(({ name, method, properties, passed }) => [
    `[${name}](#properties-of-${name.toLowerCase()})`,
    method === "symbolic" ? "Symbolic proofs" : "Fuzzing campaign",
    `${properties.length}`,
    method === "symbolic" ? "Not applicable" : `${runs}`,
    passed ? "Passed" : "**Failed**",
  ]);
  return {
    summary: `${passedOf(results)} suites passed, with ${count("invariants")} fuzzed and ${count("symbolic")} symbolic properties`,
    blocks: [
      "The suites are in [`test/proofs`](../../test/proofs). A [campaign](../security/testing.md#invariant-fuzzing) checks its properties on\n" +
        `random runs of ${depth} actions each, and \`--seed ${seed}\` repeats the runs below. A\n` +
        "[symbolic proof](../security/testing.md#symbolic-proofs) covers all inputs of bounded size. Both links describe the limits of the\n" +
        "method. The summary counts a property once even if several suites share it.",
      ...table(["Suite", "Method", "Properties", "Runs", "Result"], rows),
      ...results.flatMap(propertyList),
    ],
  };
}

export function plantedSection({ results, seed, runs }: ProveRun<PlantResult>): Section {
  const suites = new Set(results.map(({ suite }) => suite));
  const rows = Array.from(suites, (name) => [name, passedOf(results.filter(({ suite }) => suite === name))]);
  const missed = results.filter(({ passed }) => !passed).map(({ property, at }) => [cell(property), code(at)]);
  return {
    summary: `${passedOf(results)} detected`,
    blocks: [
      "Each property must fail when [a bug is planted](../security/testing.md#planted-bugs) in a copy of the contracts. A bug counts once\n" +
        `for each property that it should break. The campaigns made up to ${runs} runs per bug, with \`--seed ${seed}\`.`,
      ...table(["Suite", "Bugs detected"], rows),
      ...headed("### Bugs that were missed", table(["Property", "Location of the bug"], missed)),
    ],
  };
}

const MUTATION_COLUMNS = ["mutants", "killed", "equivalent", "stillborn", "survived", "untried"] as const;

/** Returns the share of killed mutants among those that a test should kill. An untried mutant counts as not killed. */
function mutationScore(modules: readonly MutationCounts[]): string {
  const killed = sum(modules, (each) => each.killed);
  const missed = sum(modules, (each) => each.survived + each.untried);
  return `${percent({ covered: killed, all: killed + missed })}%`;
}

function mutationTable(modules: readonly MutationCounts[]): readonly string[] {
  const row = (name: string, own: readonly MutationCounts[]): readonly string[] => [
    name,
    ...MUTATION_COLUMNS.map((column) => number(sum(own, (each) => each[column]))),
    mutationScore(own),
  ];
  return table(
    ["Module", "Mutants", "Killed", "Equivalent", "Stillborn", "Survived", "Untried", "Score"],
    [...modules.map((each) => row(code(each.module), [each])), row("**Total**", modules)],
  );
}

export function mutationSection(modules: readonly MutationCounts[]): Section {
  const survived = sum(modules, (each) => each.survived);
  const untried = sum(modules, (each) => each.untried);
  return {
    summary: `${mutationScore(modules)} killed, ${number(survived)} survived, ${number(untried)} untried`,
    blocks: mutationTable(modules),
  };
}

export function sizesSection(sizes: readonly ContractSize[]): Section {
  const sorted = [...sizes].sort((a, b) => b.bytes - a.bytes);
  const spare = (bytes: number): string => number(MAX_CODE_BYTES - bytes);
  const rows = sorted.map(({ name, module, bytes }) => [code(name), code(module), number(bytes), spare(bytes)]);
  return {
    summary: `${sizes.length} contracts, each with at least ${spare(sorted[0]?.bytes ?? 0)} spare bytes`,
    blocks: [
      `A contract's deployed code can have up to ${number(MAX_CODE_BYTES)} bytes (EIP-170). \`npm test\` checks these sizes against the build.`,
      ...table(["Contract", "Module", "Bytes", "Spare bytes"], rows),
    ],
  };
}

/** Returns gas as a share of the limit per transaction. It is rounded up, so that any excess shows. */
const shareOfLimit = (gas: number): string =>
  `${(Math.ceil((1_000 * gas) / Number(MAX_TRANSACTION_GAS)) / 10).toFixed(1)}%`;

function gasTable(subject: string, usages: Readonly<Record<string, GasUsage>>): readonly string[] {
  const rows = Object.entries(usages).map(([name, { calls, average, max }]) => [
    code(name),
    ...[calls, average, max].map(number),
    shareOfLimit(max),
  ]);
  return table([subject, "Transactions", "Average", "Max", "Max as a share of the limit"], rows);
}

export function gasSection({ deployments, functions }: GasRun): Section {
  const highest = (usages: GasRun["functions"]): string =>
    shareOfLimit(Math.max(0, ...Object.values(usages).map(({ max }) => max)));
  return {
    summary: `Up to ${highest(deployments)} of the limit for a deployment, and ${highest(functions)} for a call`,
    blocks: [
      `BSC limits a transaction to ${number(MAX_TRANSACTION_GAS)} gas\n` +
        "([BEP-652](https://github.com/bnb-chain/BEPs/blob/master/BEPs/BEP-652.md), which adopts EIP-7825). The tables show the\n" +
        "gas of the transactions that the tests in `test/contracts` send, including intrinsic gas. The maximum is the highest\n" +
        "that a test used, and [Gas and overflow bounds](../security/bounds.md) has the worst cases. Its share is rounded up. Hardhat's chain\n" +
        "does not enforce the limit, and some tests pass `Gateway.deliver` hundreds of messages, which a relayer would\n" +
        "[split over several transactions](../specification/messaging/relaying.md#planning-a-delivery). A call or deployment\n" +
        "that another contract makes has no row of its own, and overloads of a function share a row.",
      ...headed("### Gas by deployment", gasTable("Contract", deployments)),
      ...headed("### Gas by function", gasTable("Function", functions)),
    ],
  };
}
