import { fork } from "node:child_process";
import { once } from "node:events";
import { TASK_COMPILE } from "hardhat/builtin-tasks/task-names";
import { task } from "hardhat/config";
import { HardhatPluginError } from "hardhat/plugins";

/** Options of solidity-coverage's task. A string is empty if the option is not given. */
interface CoverageArgs {
  readonly testfiles: string;
  readonly sources: string;
  readonly solcoverjs: string;
  readonly temp: string;
  readonly matrix: boolean;
  readonly abi: boolean;
}

// solidity-coverage's own task runs every test in one process, which needs too much memory. It also runs the tests that
// deploy with BSC's size limits, which instrumented contracts exceed. This task runs `npm run coverage` instead.
task(
  "coverage",
  "Measures the tests' coverage of the contracts; --sources <contracts or modules> or --testfiles <glob> selects a part",
).setAction(async (args: CoverageArgs, hre): Promise<void> => {
  const unsupported = (["solcoverjs", "temp", "matrix", "abi"] as const).find((option) => args[option]);
  if (unsupported !== undefined) {
    const remedy = "Use --sources to select contracts or modules, or --testfiles to select test files.";
    throw new HardhatPluginError("coverage", `This project does not support --${unsupported}. ${remedy}`);
  }
  await hre.run(TASK_COMPILE, { quiet: true });
  const selection = [
    ...(args.sources ? ["--sources", args.sources] : []),
    ...(args.testfiles ? ["--testfiles", args.testfiles] : []),
  ];
  const run = fork(require.resolve("./runCoverage"), selection, {
    execArgv: ["--require", require.resolve("tsx/cjs")],
  });
  const [exitCode] = (await once(run, "close")) as [number | null];
  process.exitCode = exitCode ?? 1;
});
