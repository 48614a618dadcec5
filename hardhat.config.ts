import "./tools/build/requireNode.cjs";
// Loads @nomicfoundation/hardhat-toolbox, or the parts of it that this command needs.
import { loadsEverything, requestedTask } from "./tools/hardhat/plugins";
import { extendProvider, subtask, type HardhatUserConfig } from "hardhat/config";
import {
  TASK_COMPILE_SOLIDITY_CHECK_ERRORS,
  TASK_COMPILE_SOLIDITY_GET_SOLC_BUILD,
} from "hardhat/builtin-tasks/task-names";
import type { SolcUserConfig } from "hardhat/types";
import { version as solcVersion } from "solc/package.json";
// After the packages: it would look at each of their files, which takes a second.
import "tsx/cjs";
import "./tools/compiler/jobs";
import "./tools/compiler/progress";
import {
  DEFAULT_SETTINGS,
  SOLC_VERSION,
  exceptionalSources,
  settingsOf,
  type CodeSettings,
} from "./tools/compiler/settings";
import "./tools/compiler/threads";
import "./tools/coverage/coverageTask";
import "./tasks/blockingOutput";
import { prepareEnvironment } from "./tools/hardhat/dotenv";
import { resolveByCode } from "./tools/hardhat/gasReport";
import { loadTasks } from "./tools/hardhat/loadTasks";
import "./tools/hardhat/steadyClock";
import "./tools/hardhat/testTask";
import "./tools/hardhat/traceRelease";
import { TIMEOUT_MS, workerCount } from "./tools/testWorkers";
import { parseBoolean } from "./protocol/input/boolean";
import { tryParse } from "./protocol/input/inputError";
import { cleanVariable } from "./protocol/input/variable";
import { TASK_MODULES } from "./tasks";
import { guardProvider } from "./tasks/network/guardProvider";
import { productNetworks } from "./tasks/network/productNetworks";
import { expectJsonOutput } from "./runtime/jsonOutput";

const isProductTask = loadTasks(__dirname, TASK_MODULES, loadsEverything ? undefined : requestedTask);
if (isProductTask) expectJsonOutput();
prepareEnvironment(__dirname, isProductTask);
extendProvider(guardProvider);

subtask(TASK_COMPILE_SOLIDITY_GET_SOLC_BUILD, async (args: { solcVersion: string }) => {
  if (args.solcVersion !== solcVersion) {
    throw new Error(`solc ${args.solcVersion} is not installed: package.json pins solc ${solcVersion}`);
  }
  return {
    compilerPath: require.resolve("solc/soljson.js"),
    isSolcJs: true,
    version: solcVersion,
    longVersion: solcVersion,
  };
});

// solidity-coverage instruments the sources and would overwrite the main build: it gets folders of its own.
const coverage = process.env.SOLIDITY_COVERAGE === "true";
const buildRoot = coverage ? ".coverage/" : "";

interface CompilerMessages {
  readonly errors?: readonly { readonly errorCode?: string; readonly sourceLocation?: { readonly file: string } }[];
}

// A warning fails the compilation. Of instrumented sources the compiler says more than of ours. One warning is known:
// transient storage outlives a call; OpenZeppelin clears what its reentrancy guard keeps there.
if (!coverage) {
  subtask(
    TASK_COMPILE_SOLIDITY_CHECK_ERRORS,
    async (args: { output: CompilerMessages; quiet: boolean }, _hre, runSuper): Promise<unknown> => {
      const known = "@openzeppelin/contracts/utils/TransientSlot.sol";
      const errors = (args.output.errors ?? [])
        .filter(({ errorCode, sourceLocation }) => errorCode !== "2394" || sourceLocation?.file !== known)
        .map((message) => ({ ...message, severity: "error" }));
      return runSuper({ ...args, output: { ...args.output, errors } });
    },
  );
}

const solc = (settings: CodeSettings): SolcUserConfig => ({
  version: SOLC_VERSION,
  settings,
});

const reportsGas =
  process.env.npm_lifecycle_event === "gas" || tryParse(() => parseBoolean(process.env.REPORT_GAS ?? "")) === true;

const config: HardhatUserConfig = {
  solidity: {
    compilers: [solc(DEFAULT_SETTINGS)],
    overrides: Object.fromEntries(exceptionalSources(__dirname).map((source) => [source, solc(settingsOf(source))])),
  },
  networks: productNetworks(process.env),
  paths: {
    artifacts: `${buildRoot}artifacts`,
    cache: `${buildRoot}cache`,
  },
  // Types do not differ by what is measured.
  typechain: { outDir: "typechain-types", target: "ethers-v6", dontOverrideCompile: coverage },
  gasReporter: { enabled: reportsGas, offline: true, proxyResolver: resolveByCode },
  etherscan: { apiKey: cleanVariable(process.env.ETHERSCAN_API_KEY) ?? "" },
  sourcify: { enabled: false },
  contractSizer: { strict: true, except: ["mocks/"] },
  mocha: { timeout: TIMEOUT_MS, jobs: workerCount() },
};

export default config;
