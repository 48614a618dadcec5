import "./tools/build/requireNode.cjs";
// Loads @nomicfoundation/hardhat-toolbox, or the parts of it that this command needs.
import { loadsEverything, requestedTask } from "./tools/hardhat/plugins";
import { subtask, type HardhatUserConfig } from "hardhat/config";
import {
  TASK_COMPILE_SOLIDITY_CHECK_ERRORS,
  TASK_COMPILE_SOLIDITY_GET_SOLC_BUILD,
} from "hardhat/builtin-tasks/task-names";
import type { NetworksUserConfig, SolcUserConfig } from "hardhat/types";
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
import "./tools/hardhat/blockingOutput";
import "./tools/hardhat/fixedChainId";
import { resolveByCode } from "./tools/hardhat/gasReport";
import { loadTasks } from "./tools/hardhat/loadTasks";
import "./tools/hardhat/redactedErrors";
import "./tools/hardhat/steadyClock";
import "./tools/hardhat/testTask";
import "./tools/hardhat/traceRelease";
import { TIMEOUT_MS, workerCount } from "./tools/testWorkers";
import { isLocalChain } from "./protocol/chains";
import { testnetRpcUrls } from "./deploy/trial/trialNetwork";
import { TASK_MODULES } from "./tasks";

loadTasks(__dirname, TASK_MODULES, loadsEverything ? undefined : requestedTask);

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

/** A variable that is set to nothing, as in a copy of .env.example, counts as absent. */
const given = (value: string | undefined): string | undefined => (value === "" ? undefined : value);

/** Keystores and wallets are opened by the tasks that send; a bare key is Hardhat's to hold. */
const bareKey = given(process.env.DEPLOYER_KEY);
const accounts = bareKey === undefined ? [] : [bareKey];

const [testnetUrl = ""] = testnetRpcUrls(process.env);

const networks: NetworksUserConfig = {
  hardhat: { hardfork: "prague" },
  localhost: { url: given(process.env.LOCALHOST_RPC) ?? "http://127.0.0.1:8545" },
  bscTestnet: { url: testnetUrl, chainId: 97, accounts },
  trial: { url: testnetUrl, chainId: 97, accounts },
  bsc: { url: given(process.env.BSC_RPC) ?? "https://bsc-dataseed.bnbchain.org", chainId: 56, accounts },
};

// One generic network, so that a lane can be tried between any two public chains.
const customUrl = given(process.env.CUSTOM_RPC);
if (customUrl !== undefined) {
  if (!process.env.CUSTOM_CHAIN_ID) {
    throw new Error("CUSTOM_RPC is set but CUSTOM_CHAIN_ID is not: set it to the chain id of that endpoint");
  }
  const chainId = Number(process.env.CUSTOM_CHAIN_ID);
  // A chain of this machine signs by itself, as on localhost.
  networks.custom = { url: customUrl, chainId, accounts: isLocalChain(BigInt(chainId)) ? "remote" : accounts };
}

const solc = (settings: CodeSettings): SolcUserConfig => ({
  version: SOLC_VERSION,
  settings,
});

const reportsGas = process.env.npm_lifecycle_event === "gas" || process.env.REPORT_GAS === "true";

const config: HardhatUserConfig = {
  solidity: {
    compilers: [solc(DEFAULT_SETTINGS)],
    overrides: Object.fromEntries(exceptionalSources(__dirname).map((source) => [source, solc(settingsOf(source))])),
  },
  networks,
  paths: {
    artifacts: `${buildRoot}artifacts`,
    cache: `${buildRoot}cache`,
  },
  // Types do not differ by what is measured.
  typechain: { outDir: "typechain-types", target: "ethers-v6", dontOverrideCompile: coverage },
  gasReporter: { enabled: reportsGas, offline: true, proxyResolver: resolveByCode },
  etherscan: { apiKey: process.env.ETHERSCAN_API_KEY ?? "" },
  sourcify: { enabled: false },
  contractSizer: { strict: true, except: ["mocks/"] },
  mocha: { timeout: TIMEOUT_MS, jobs: workerCount() },
};

export default config;
