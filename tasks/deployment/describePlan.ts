import { formatEther, formatUnits } from "ethers";
import type { DeploymentParameters } from "../../deploy/parameters";
import type { Preflight } from "../../deploy/preflight";
import { cautionsOf } from "../../deploy/validateParameters";
import { counted } from "../../protocol/counted";
import { nativeSymbolOf } from "../../protocol/chains";

/** Returns the lines that the deployer reviews. The accounts of a local chain are not worth listing. */
export function describePlan(plan: Preflight, parameters: DeploymentParameters): readonly string[] {
  const { accounts, missing, present, gas, gasPrice, cost, expectedGas, expectedCost } = plan;
  const symbol = nativeSymbolOf(parameters.chainId);
  const cautions = [...cautionsOf(parameters), ...accounts.cautions].map((caution) => `caution: ${caution}`);
  return [
    ...(parameters.live ? [...accounts.descriptions, ...cautions] : []),
    `${counted(missing.length, "contract")} to create, ${present.length} ${present.length === 1 ? "exists" : "exist"}`,
    `about ${expectedGas} gas at ${formatUnits(gasPrice, "gwei")} gwei: ${formatEther(expectedCost)} ${symbol}; ` +
      `at most ${gas} gas: ${formatEther(cost)} ${symbol}`,
  ];
}

/** Returns the action to confirm, with the accounts that pay for it and that receive the roles. */
export function fullQuestion({ balance }: Preflight, parameters: DeploymentParameters, deployer: string): string {
  const { network, chainId, multisig, guardian, council } = parameters;
  const symbol = nativeSymbolOf(chainId);
  return (
    `Deploy on ${network} (chain ${chainId}) from ${deployer} (balance: ${formatEther(balance)} ${symbol}). ` +
    `Roles go to the multisig ${multisig} and the guardian ${guardian}. The security council is ${council}`
  );
}

/** Returns the action to confirm in a few words, such as `Deploy 46 contracts for about 0.012 tBNB`. */
export function briefQuestion({ missing, expectedCost }: Preflight, { chainId }: DeploymentParameters): string {
  const action = missing.length === 0 ? "Finish the deployment" : `Deploy ${counted(missing.length, "contract")}`;
  const cost = Number(formatEther(expectedCost)).toLocaleString("en-US", { maximumSignificantDigits: 2 });
  return `${action} for about ${cost} ${nativeSymbolOf(chainId)}`;
}

/** States the highest gas price that the deployment can pay, which is `maxPrice` in wei. */
export function describeCeiling({ gasPrice }: Preflight, maxPrice: bigint): string {
  const offer = `Gas costs at most ${formatUnits(gasPrice, "gwei")} gwei`;
  if (maxPrice === gasPrice) return offer;
  return `${offer}, or ${formatUnits(maxPrice, "gwei")} gwei for a transaction that gets stuck and is replaced`;
}
