import { TASK_TEST_SETUP_TEST_ENVIRONMENT } from "hardhat/builtin-tasks/task-names";
import { extendProvider, subtask } from "hardhat/config";
import { ProviderWrapper } from "hardhat/plugins";
import type { RequestArguments } from "hardhat/types";
import type { GasData } from "hardhat-gas-reporter/dist/lib/gasData";
import type { CustomGasReporterResolver } from "hardhat-gas-reporter/dist/types";

/*
 * Makes the gas reporter attribute each call to the contract whose code is at the called address. By itself, the reporter
 * does not recognize contracts with immutables that another contract has created, and picks any contract with the same
 * function selector. It also remembers an address's contract after a test has reverted the chain.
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

subtask(TASK_TEST_SETUP_TEST_ENVIRONMENT, async (args: object, hre, runSuper): Promise<unknown> => {
  collected = hre.__hhgrec.collector?.data;
  // The reporter names a deployment after the first contract whose code it contains, and a factory contains the code of
  // the contract that it creates. The longest match is the right one.
  collected?.deployments.sort((a, b) => b.bytecode.length - a.bytecode.length);
  return runSuper(args);
});
