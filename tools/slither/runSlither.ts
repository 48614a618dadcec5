import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { readArguments } from "../arguments";
import { productionSources } from "../contractSources";
import { PYTHON_VERSION, hasPython } from "../python";
import { readSources, selectSources, splitSubjects, type Source } from "../sourceSelection";
import { writeBuildInfo } from "./buildInfo";
import { SLITHER_RECORD, slitherRunOf } from "./record";
import { reportOf } from "./report";
import { compare, isOurs, notAnalysed, slitherOutputSchema, readTriage } from "./triage";

/**
 * Runs Slither on the production contracts with `slither.config.json`. Exits with 1 if the findings differ from those explained
 * in `slither.triage.json`, and with 3 if Slither could not run. Records the number of findings by detector.
 *
 * Contracts' names or paths limit the report to those contracts, and such a run is not recorded. Slither still reads
 * every contract, because some detectors depend on how other contracts use it. `--all` also prints the triaged findings.
 */
const REPOSITORY = resolve(__dirname, "../..");
const NOT_RUN = 3;
/**
 * The required Slither version. `slither.triage.json` was written for this version, and other versions report different
 * findings.
 */
const VERSION = "0.11.6";

/** The arguments with which `python3` runs Slither. A `slither` on the PATH could belong to another version of Python. */
const SLITHER = ["-m", "slither"];
const INSTALL = `python3 -m pip install slither-analyzer==${VERSION}`;

/** @param sources The sources to report on, or undefined for all. */
function run(sources: readonly Source[] | undefined, showsTriaged: boolean): number {
  if (!hasPython()) {
    console.error(`Slither was not run, because it needs Python ${PYTHON_VERSION} or later as \`python3\`.`);
    return NOT_RUN;
  }
  const version = spawnSync("python3", [...SLITHER, "--version"], { encoding: "utf8" });
  if (version.status !== 0) {
    console.error("Slither was not run, because it is not installed. Install it with this command:");
    console.error(`  ${INSTALL}`);
    console.error("docs/security/testing.md#static-analysis explains the known findings.");
    return NOT_RUN;
  }
  if (version.stdout.trim() !== VERSION) {
    console.error(
      `Slither was not run: slither.triage.json is of version ${VERSION}, this is ${version.stdout.trim()}`,
    );
    console.error(`  ${INSTALL}`);
    return NOT_RUN;
  }
  const folder = mkdtempSync(join(tmpdir(), "slither-"));
  try {
    const file = join(folder, "findings.json");
    const record = SLITHER_RECORD.start(REPOSITORY);
    console.error("Slither is reading all contracts, which takes about a minute and a half.");
    writeBuildInfo(REPOSITORY, folder);
    // We use our own triage file, because Slither's triage identifies findings by line number.
    const args = [".", "--hardhat-artifacts-directory", folder, "--no-fail-pedantic", "--json", file];
    const slither = spawnSync("python3", [...SLITHER, ...args], {
      cwd: REPOSITORY,
      encoding: "utf8",
      maxBuffer: 256 * 1024 * 1024,
    });
    if (slither.status !== 0) {
      console.error(slither.stderr);
      console.error(`Slither ${VERSION} ended with ${slither.status ?? slither.signal}`);
      return NOT_RUN;
    }
    const output = slitherOutputSchema.parse(JSON.parse(readFileSync(file, "utf8")));
    const triage = readTriage();
    const findings = [...notAnalysed(slither.stderr), ...output.results.detectors.filter(isOurs)];
    const report = reportOf(findings, triage, { sources, showsTriaged });
    for (const entry of report.entries) console.log(`${entry}\n`);
    console.log(`Slither ${VERSION}: ${report.summary}`);
    if (sources === undefined) console.log(record(slitherRunOf(VERSION, findings, compare(findings, triage))));
    return report.passed ? 0 : 1;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function main(): number {
  const { subjects, options } = readArguments({ all: false }, "<contract, path or module>...");
  const names = splitSubjects(subjects);
  if (names.length === 0) return run(undefined, options.all);
  const sources = selectSources(REPOSITORY, readSources(REPOSITORY, productionSources(REPOSITORY)), names);
  return run(sources, options.all);
}

try {
  process.exitCode = main();
} catch (error) {
  console.error(error instanceof RangeError ? error.message : error);
  process.exitCode = 1;
}
