import { join, sep } from "node:path";
import { TASK_TEST, TASK_TEST_GET_TEST_FILES, TASK_TEST_RUN_MOCHA_TESTS } from "hardhat/builtin-tasks/task-names";
import { subtask, task } from "hardhat/config";
import { HARDHAT_NETWORK_NAME } from "hardhat/plugins";
import { testFilesIn } from "../testFiles";
import { LONG_TIMEOUT_MS, TEST_ENVIRONMENT, TEST_V8_FLAGS } from "../testWorkers";

interface TestArgs {
  readonly testFiles: readonly string[];
  readonly parallel: boolean;
}

const SUPPORT = join(__dirname, "../../test/support");

// Without arguments, `hardhat test` does what `npm test` does. The gas reporter cannot collect from parallel processes,
// and only the contracts' tests make typical calls, so with the reporter it does what `npm run gas` does.
task(TASK_TEST, async (args: TestArgs, { config }, runSuper): Promise<unknown> => {
  if (args.testFiles.length > 0) return runSuper(args);
  if (!config.gasReporter.enabled) return runSuper({ ...args, parallel: true });
  return runSuper({ ...args, parallel: false, testFiles: [join(config.paths.tests, "contracts")] });
});

// Hardhat would load every file below test/ as a test, and takes no folders.
subtask(TASK_TEST_GET_TEST_FILES, async ({ testFiles }: Pick<TestArgs, "testFiles">, { config }) =>
  testFilesIn(testFiles.length > 0 ? testFiles : [config.paths.tests]),
);

// Installs the root hooks. Mocha's `require` option only takes effect in the workers of a parallel run.
subtask(TASK_TEST_RUN_MOCHA_TESTS, async (args: TestArgs, { config, network }, runSuper): Promise<unknown> => {
  const hasEndToEnd = args.testFiles.some((file) => file.startsWith(join(config.paths.tests, "e2e", sep)));
  if (hasEndToEnd || process.env.DEEP === "1") config.mocha.timeout = LONG_TIMEOUT_MS;
  if (!args.parallel) {
    const hasHooks = network.name === HARDHAT_NETWORK_NAME;
    return runSuper(hasHooks ? { ...args, testFiles: [join(SUPPORT, "serialRun.ts"), ...args.testFiles] } : args);
  }
  // Hardhat comes first: its ts-node would replace an earlier tsx.
  config.mocha.require = ["hardhat/register", join(SUPPORT, "beforeTests.ts"), join(SUPPORT, "workerChain.ts")];
  // Workers inherit both settings.
  process.execArgv.push(...TEST_V8_FLAGS);
  Object.assign(process.env, TEST_ENVIRONMENT);
  return runSuper(args);
});
