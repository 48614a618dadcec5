import { TASK_TEST, TASK_TEST_SETUP_TEST_ENVIRONMENT } from "hardhat/builtin-tasks/task-names";
import { extendProvider, subtask, task } from "hardhat/config";
import { HARDHAT_NETWORK_NAME, ProviderWrapper } from "hardhat/plugins";
import type { RequestArguments } from "hardhat/types";
import type { GasData } from "hardhat-gas-reporter/dist/lib/gasData";
import type { CustomGasReporterResolver } from "hardhat-gas-reporter/dist/types";
import { MAX_TRANSACTION_GAS } from "../../protocol/chains";
import { productionContracts } from "../contractSources";
import { GAS_RECORD, gasRunOf, isCompleteRun, type TestSelection } from "./gasRecord";

/*
 * Makes the gas reporter attribute each call to the contract whose code is at the called address. By itself, the reporter
 * does not recognize contracts with immutables that another contract has created, and picks any contract with the same
 * function selector. It also remembers an address's contract after a test has reverted the chain.
 *
 * This file also makes the report use BSC's gas limit, and records the results of a complete run.
 */

/** The reporter leaves out calls to a contract that it has no artifact for. */
const UNKNOWN_CONTRACT = "(unknown)";

/** Returns true if `code` is this compiler output, in which each immutable is a placeholder of zeros. */
function isCompiledFrom(code: string, deployedBytecode: string): boolean {
  if (code.length !== deployedBytecode.length) return false;
  let offset = 0;
  // An immutable is the operand of a PUSH32 instruction.
  return deployedBytecode.split(/(?<=7f)0{64}/).every((part) => {
    const matches = code.startsWith(part, offset);
    offset += part.length + 64;
    return matches;
  });
}

export const resolveByCode: CustomGasReporterResolver = {
  ignore: () => [],
  async resolve({ to }) {
    const code = String(await this.hre.network.provider.send("eth_getCode", [to, "latest"]));
    if (code === "0x") return UNKNOWN_CONTRACT;
    const contract = this.data.deployments.find(({ deployedBytecode }) => isCompiledFrom(code, deployedBytecode));
    return contract?.name ?? UNKNOWN_CONTRACT;
  },
};

/** The reporter's data, once a test run collects any. */
let collected: GasData | undefined;

/** Clears the reporter's names of addresses before each request, because a test may have changed the code there. */
class UncachedProvider extends ProviderWrapper {
  async request(args: RequestArguments): Promise<unknown> {
    collected?.resetAddressCache();
    return this._wrappedProvider.request(args);
  }
}

extendProvider(async (provider, { gasReporter }) => (gasReporter.enabled ? new UncachedProvider(provider) : provider));

/**
 * Makes the report compare gas with BSC's limit per transaction (BEP-652). The reporter has no option for this, and
 * would use the higher block gas limit of Hardhat's chain.
 */
function useTransactionGasLimit(data: GasData): void {
  const limit = Number(MAX_TRANSACTION_GAS);
  const analyze = data.runAnalysis.bind(data);
  data.runAnalysis = async (hre, options) => {
    await analyze(hre, options);
    hre.__hhgrec.blockGasLimit = limit;
    for (const deployment of data.deployments) {
      deployment.percent = Math.round((1_000 * (deployment.executionGasAverage ?? 0)) / limit) / 10;
    }
  };
}

subtask(TASK_TEST_SETUP_TEST_ENVIRONMENT, async (args: object, hre, runSuper): Promise<unknown> => {
  collected = hre.__hhgrec.collector?.data;
  // The reporter names a deployment after the first contract whose code it contains, and a factory contains the code of
  // the contract that it creates. The longest match is the right one.
  collected?.deployments.sort((a, b) => b.bytecode.length - a.bytecode.length);
  if (collected !== undefined) useTransactionGasLimit(collected);
  return runSuper(args);
});

task(TASK_TEST, async (args: TestSelection, { config, network }, runSuper): Promise<unknown> => {
  const { root } = config.paths;
  const isMeasured = config.gasReporter.enabled && network.name === HARDHAT_NETWORK_NAME;
  if (!isMeasured || !isCompleteRun(root, args)) return runSuper(args);
  const save = GAS_RECORD.start(root);
  const result: unknown = await runSuper(args);
  // The reporter's task returns nothing, but Hardhat sets the exit code to the number of failed tests.
  if (collected !== undefined && process.exitCode === 0) {
    const contracts = productionContracts(root);
    console.log(save(gasRunOf(collected, (name) => contracts.has(name))));
  }
  return result;
});
