import { dataLength, formatEther, formatUnits, isError, type Provider } from "ethers";
import { MAX_TRANSACTION_GAS, CREATE2_PROXY, nativeSymbolOf } from "../protocol/chains";
import type { AccountReport } from "./accountChecks";
import { checkOnChain, requireValidGenesis } from "./chainChecks";
import {
  buildArtifacts,
  connect,
  interfaceOf,
  type ArtifactSource,
  type ContractArtifact,
  type ContractName,
} from "./contracts";
import { create2Address, create2Call, saltOf, joinHex } from "./transactions/create2";
import { creationGasOf, repricingFactorOf } from "./transactions/creationGas";
import { creationsOf } from "./creations";
import { DeploymentError, throwInvalid } from "./deploymentError";
import { feesOf } from "./transactions/gasPrice";
import { priceOf, type Fees } from "../sdk/chain/fees";
import type { DeploymentParameters } from "./parameters";
import { AccountRules } from "./parameters/accounts";
import { withoutInherited } from "./parameters/inheritedValues";
import { Problems } from "./parameters/problems";
import { ADMIN_ROLE } from "./roles/roles";
import { applyLaunchRules, applyRules } from "./validateParameters";

export interface PreflightOptions {
  readonly deployer: string;
  readonly provider: Provider;
  readonly parameters: DeploymentParameters;
  readonly artifacts?: ArtifactSource;
  /** Returns the gas fees that each transaction will offer. Defaults to the RPC endpoint's suggestion. */
  readonly fees?: () => Promise<Fees>;
  /** The balance to assume for the deployer. Defaults to its present one. */
  readonly balance?: bigint | undefined;
}

/** The transaction that creates a missing contract. */
export interface PlannedCreation {
  readonly name: ContractName;
  readonly address: string;
  readonly call: { readonly to: string; readonly data: string };
  /** The gas that it is likely to use. */
  readonly gas: bigint;
  readonly isSimulated: boolean;
}

/**
 * The plan for a deployment run that has not started yet: which contracts are missing, and the estimated gas and cost.
 */
export interface Preflight {
  readonly accounts: AccountReport;
  readonly missing: readonly ContractName[];
  readonly present: readonly ContractName[];
  readonly creations: readonly PlannedCreation[];
  /** Upper bound on the gas. Unused gas is not charged. */
  readonly gas: bigint;
  /** The gas that the run is likely to use. */
  readonly expectedGas: bigint;
  /** Maximum gas price, in wei. */
  readonly gasPrice: bigint;
  /** Cost of `gas`, in wei. */
  readonly cost: bigint;
  /** Cost of `expectedGas`, in wei. */
  readonly expectedCost: bigint;
  readonly balance: bigint;
}

/** The size limits for runtime code (EIP-170) and creation code (EIP-3860). */
const MAX_CODE_BYTES = 24_576;
const MAX_INIT_CODE_BYTES = 49_152;

/** Gas budget for setting up roles, the token plan and layer 2, and for the handover. */
const STEPS_GAS = 4_000_000n;
const LANE_GAS = 400_000n;
/** The measured gas use of the setup steps on the home chain and on a remote chain, and of opening one lane. */
const HOME_STEPS_GAS = 2_520_000n;
const BUSINESS_STEPS_GAS = 880_000n;
const LANE_MEASURED_GAS = 280_000n;

/** Checks for problems that would stop a deployment halfway, and estimates its cost. Sends no transactions. */
export async function preflight(options: PreflightOptions): Promise<Preflight> {
  const { deployer, provider, parameters } = options;
  const artifacts = options.artifacts ?? buildArtifacts();
  const { chainId } = await provider.getNetwork();
  if (chainId !== parameters.chainId) {
    throw new DeploymentError(
      `The RPC endpoint serves chain ${chainId}, not ${parameters.chainId}. Check the RPC URL.`,
    );
  }
  const problems = new Problems();
  const rules = new AccountRules(deployer, parameters.live, withoutInherited(problems.invalid, parameters));
  applyRules(parameters, rules);
  const accounts = await checkOnChain(provider, parameters, rules);
  problems.throwIfAny();
  const addresses: Partial<Record<ContractName, string>> = {};
  const missing: ContractName[] = [];
  const present: ContractName[] = [];
  const creations: PlannedCreation[] = [];
  let gas = 0n;
  let expectedGas = 0n;
  const factor = await repricingFactorOf(provider, deployer);
  // EIP-8037 raises the price of new state, and exempts that gas from the cap on transactions.
  const gasCap = factor === 1n ? MAX_TRANSACTION_GAS : ((await provider.getBlock("latest"))?.gasLimit ?? 0n);
  for (const { name, args } of creationsOf(parameters, deployer, artifacts)) {
    const artifact = await artifacts(name);
    const initCode = joinHex(artifact.bytecode, encodeArguments(name, artifact, await args(addresses)));
    const salt = saltOf(parameters.salt, deployer, name);
    const address = create2Address(salt, initCode);
    addresses[name] = address;
    if ((await provider.getCode(address)) !== "0x") {
      present.push(name);
      continue;
    }
    missing.push(name);
    const codeBytes = dataLength(artifact.deployedBytecode ?? artifact.bytecode);
    requireAtMost(name, "code", codeBytes, MAX_CODE_BYTES);
    requireAtMost(name, "creation code", dataLength(initCode), MAX_INIT_CODE_BYTES);
    const { max, expected, isSimulated } = await creationGasOf(provider, deployer, initCode, codeBytes, factor);
    if (expected > gasCap) {
      throw new DeploymentError(
        `Deploying ${name} takes about ${expected} gas, but a transaction on this chain can use at most ${gasCap}.`,
      );
    }
    creations.push({ name, address, call: create2Call(salt, initCode), gas: expected, isSimulated });
    gas += max;
    expectedGas += expected;
  }
  if (present.length === 0) applyLaunchRules(parameters, problems.invalid);
  problems.throwIfAny();
  if (missing.length > 0) await requireProxy(provider, parameters.live);
  if (missing.includes("Gateway")) await requireValidGenesis(provider, parameters, throwInvalid);
  const manager = missing.includes("AccessManager") ? undefined : addresses.AccessManager;
  if (manager === undefined || (await isAdmin(manager, deployer, provider, artifacts))) {
    const lanes = BigInt(parameters.lanes.length);
    gas += (STEPS_GAS + LANE_GAS * lanes) * factor;
    expectedGas +=
      ((parameters.registry === undefined ? BUSINESS_STEPS_GAS : HOME_STEPS_GAS) + LANE_MEASURED_GAS * lanes) * factor;
  }
  const gasPrice = priceOf(await (options.fees?.() ?? feesOf(provider, chainId)));
  const balance = options.balance ?? (await provider.getBalance(deployer));
  const cost = gas * gasPrice;
  requireBalance(deployer, balance, gas, gasPrice, nativeSymbolOf(chainId));
  return {
    accounts,
    missing,
    present,
    creations,
    gas,
    expectedGas,
    gasPrice,
    cost,
    expectedCost: expectedGas * gasPrice,
    balance,
  };
}

function requireBalance(deployer: string, balance: bigint, gas: bigint, gasPrice: bigint, symbol: string): void {
  const cost = gas * gasPrice;
  if (balance < cost) {
    throw new DeploymentError(
      `The deployer ${deployer} holds ${formatEther(balance)} ${symbol}, but the deployment may cost ` +
        `${formatEther(cost)} ${symbol} (${gas} gas at ${formatUnits(gasPrice, "gwei")} gwei). Send it ` +
        `${formatEther(cost - balance)} ${symbol} more, then run the command again.`,
    );
  }
}

/** Catches values that pass parameter validation but are too large to encode as constructor arguments. */
function encodeArguments(name: ContractName, { abi }: ContractArtifact, args: readonly unknown[]): string {
  try {
    return interfaceOf(abi).encodeDeploy(args);
  } catch (cause) {
    if (!isError(cause, "INVALID_ARGUMENT")) throw cause;
    throw new DeploymentError(
      `Cannot deploy ${name}: ${String(cause.value)} is not a valid value for ${cause.argument}.`,
      { cause },
    );
  }
}

async function isAdmin(
  manager: string,
  account: string,
  provider: Provider,
  artifacts: ArtifactSource,
): Promise<boolean> {
  const { hasRole } = await connect("AccessManager", manager, provider, artifacts);
  return (await hasRole(ADMIN_ROLE, account)).isMember;
}

function requireAtMost(name: ContractName, what: string, bytes: number, limit: number): void {
  if (bytes > limit) {
    throw new DeploymentError(`Cannot deploy: the ${what} of ${name} has ${bytes} bytes, but the limit is ${limit}.`);
  }
}

async function requireProxy(provider: Provider, live: boolean): Promise<void> {
  if (!live || (await provider.getCode(CREATE2_PROXY)) !== "0x") return;
  throw new DeploymentError(
    `This chain has no deterministic deployment proxy at ${CREATE2_PROXY}. Deploy the proxy first.`,
  );
}
