import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import type { JsonFragment } from "ethers";
import { artifacts } from "hardhat";
import type { BuildInfo } from "hardhat/types";
import { readArguments } from "../arguments";
import { SCOPE_PAGE, scopePage } from "../audit/scope";
import { runNode } from "../commands";
import { isProductionSource } from "../contractSources";
import { snapshotPage } from "../docs/generatedParts";
import { snapshotAbi } from "./abiModules";
import { snapshotAlerts } from "./alertRules";
import { differences } from "./differences";
import { snapshotFigures } from "./figures";
import { snapshotGas } from "./gas";
import { snapshotPacked } from "./packed";
import { snapshotRecords } from "./records";
import { snapshotRulesEvm } from "./rulesEvm";
import { snapshotSampleRules } from "./sampleRules";
import { snapshotTokenPlan } from "./tokenPlan";
import { layoutOf, sizeOf, type Compiled } from "./views";

/**
 * Entry point of `npm run snapshot`, which updates these generated files:
 * - The production contracts' sizes and storage layouts in this folder, and their ABIs in `protocol/abi`. Reviewers
 *   read their diffs.
 * - The packed build for `npm start`, and the sample games' bytecode.
 * - The SDK's compiled EVM for game rules.
 * - The audit scope in `docs/security`.
 * - The token plan in `docs/concepts/economics.md`.
 * - Prometheus's alerting rules in `ops/prometheus/alerts.yml`.
 * - The example configuration files of the relayer and of a site.
 * - The gas benchmark results.
 * - The rates, the measured figures and the test results in the documentation.
 * - The coverage and mutation testing results, from which deleted contracts are removed.
 *
 * Arguments select a subset. With `--check`, it writes nothing, prints any differences, and exits with code 1 if there
 * are any.
 */
const VIEWS = { size: sizeOf, layout: layoutOf } as const;
const FOLDER = resolve(__dirname, ".");

type Contracts = () => Promise<readonly Compiled[]>;

/**
 * Updates or checks one snapshot, and returns true if it was up to date. Snapshots that need compiler output call
 * `contracts` to get it.
 */
type Snapshot = (check: boolean, contracts: Contracts) => boolean | Promise<boolean>;

const SUBJECTS: Readonly<Record<string, Snapshot>> = {
  size: async (check, contracts) => snapshotView("size", await contracts(), check),
  layout: async (check, contracts) => snapshotView("layout", await contracts(), check),
  abi: async (check, contracts) => snapshotAbi(await contracts(), check),
  packed: snapshotPacked,
  "sample-rules": async (check, contracts) => snapshotSampleRules(await contracts(), check),
  "rules-evm": snapshotRulesEvm,
  records: snapshotRecords,
  audit: snapshotAudit,
  "token-plan": snapshotTokenPlan,
  alerts: snapshotAlerts,
  examples: snapshotExamples,
  gas: snapshotGas,
  capacity: snapshotFigures,
  vectors: snapshotVectors,
  names: snapshotNames,
};
/**
 * The snapshots that are updated by default. The test vectors guard against format changes, and the public names are
 * recorded once for each release, so both are written only when requested by name.
 */
const USUAL = Object.keys(SUBJECTS).filter((subject) => subject !== "vectors" && subject !== "names");

/**
 * Returns a function that reads a contract's build info. It parses each file only once, because a single file holds
 * nearly all contracts.
 */
function buildInfos(): (qualified: string) => BuildInfo {
  const parsed = new Map<string, BuildInfo>();
  return (qualified) => {
    const debugFile = artifacts.formArtifactPathFromFullyQualifiedName(qualified).replace(/\.json$/, ".dbg.json");
    const { buildInfo } = JSON.parse(readFileSync(debugFile, "utf8")) as { readonly buildInfo: string };
    const file = join(dirname(debugFile), buildInfo);
    const info = parsed.get(file) ?? (JSON.parse(readFileSync(file, "utf8")) as BuildInfo);
    parsed.set(file, info);
    return info;
  };
}

/** Returns the deployable production contracts, which excludes libraries with only internal functions. */
async function production(): Promise<readonly Compiled[]> {
  const names = (await artifacts.getAllFullyQualifiedNames()).filter(isProductionSource);
  const all = await Promise.all(names.map((name) => artifacts.readArtifact(name)));
  const infoOf = buildInfos();
  return all
    .filter(
      ({ deployedBytecode, abi }) =>
        deployedBytecode !== "0x" && (abi as readonly JsonFragment[]).some(({ type }) => type === "function"),
    )
    .map(({ sourceName, contractName, deployedBytecode, abi }): Compiled => {
      const output = infoOf(`${sourceName}:${contractName}`).output.contracts[sourceName]?.[contractName];
      if (output === undefined) throw new Error(`${contractName} was not compiled: run npm run compile`);
      return { name: contractName, deployedBytecode, abi: abi as readonly JsonFragment[], output };
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

type View = keyof typeof VIEWS;

/** Updates or checks the audit scope and the figures, which include the test results. */
function snapshotAudit(check: boolean): boolean {
  const isScopeCurrent = snapshotPage(SCOPE_PAGE, scopePage(resolve(FOLDER, "../..")), check);
  return snapshotFigures(check) && isScopeCurrent;
}

async function snapshotVectors(check: boolean): Promise<boolean> {
  const status = await runNode(["--import", "tsx", "tools/snapshots/ledgerVectors.ts", ...(check ? ["--check"] : [])]);
  if (status !== 0 && !check) {
    throw new Error(
      `cannot write the test vectors, because tools/snapshots/ledgerVectors.ts exited with code ${status}`,
    );
  }
  return status === 0;
}

/** Updates or checks the example configuration files, which the reference generates. */
async function snapshotExamples(check: boolean): Promise<boolean> {
  const args = ["--import", "tsx", "tools/reference/examples/writeExamples.ts"];
  const status = await runNode(check ? [...args, "--check"] : args);
  if (status !== 0 && !check) process.exit(status);
  return status === 0;
}

/** Records or checks the public names. Recording again repairs no failure, so each one ends the command. */
async function snapshotNames(check: boolean): Promise<boolean> {
  const args = ["--require", "hardhat/register", "tools/names/runNames.ts"];
  const status = await runNode(check ? [...args, "--check"] : args);
  if (status !== 0) process.exit(status);
  return true;
}

/** Updates or checks the snapshot of contract sizes or storage layouts. Returns true if it was up to date. */
function snapshotView(view: View, contracts: readonly Compiled[], check: boolean): boolean {
  const file = join(FOLDER, `${view}.json`);
  const now = Object.fromEntries(contracts.map((contract) => [contract.name, VIEWS[view](contract)]));
  const before = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>) : {};
  const changed = differences(before, now);
  const name = relative(process.cwd(), file);
  for (const line of changed) console.log(`${name}: ${line}`);
  if (changed.length === 0) console.log(`${name}: ${contracts.length} contracts, as before`);
  if (!check) {
    mkdirSync(FOLDER, { recursive: true });
    writeFileSync(file, `${JSON.stringify(now, null, 2)}\n`);
  }
  return changed.length === 0;
}

async function main(): Promise<void> {
  const { subjects, options } = readArguments({ check: false }, Object.keys(SUBJECTS));
  const { check } = options;
  let compiled: ReturnType<Contracts> | undefined;
  const contracts: Contracts = () => {
    compiled ??= production();
    return compiled;
  };
  const same: boolean[] = [];
  for (const name of subjects.length > 0 ? subjects : USUAL) {
    same.push(await (SUBJECTS[name] as Snapshot)(check, contracts));
  }
  if (!check || !same.includes(false)) return;
  process.exitCode = 1;
  const command = ["npm run snapshot", ...(subjects.length > 0 ? ["--", ...subjects] : [])].join(" ");
  console.error(
    `The build differs from the snapshots. If that is intended, run ${command}, and give the reason in the commit.`,
  );
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
