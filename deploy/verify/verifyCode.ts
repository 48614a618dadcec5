import { ZeroAddress, keccak256, type Provider } from "ethers";
import { hexToBytes } from "../../protocol/hex";
import { isCodeOf, type CompilationSource } from "../build/compilation";
import { interfaceOf, type ArtifactSource, type ContractName } from "../contracts";
import { create2Address, saltOf, joinHex } from "../transactions/create2";
import { creationsOf } from "../creations";
import { finding, type Finding } from "../finding";
import { LOCKBOX_SALT, lockboxName } from "../deploymentFile/lockboxes";
import type { DeploymentParameters } from "../parameters";
import { serializeArgs, type ContractDeployment, type DeploymentFile } from "../deploymentFile/deploymentFile";

export interface VerifyCodeOptions {
  readonly provider: Provider;
  readonly deploymentFile: DeploymentFile;
  readonly parameters: DeploymentParameters;
  readonly artifacts: ArtifactSource;
  readonly compilations: CompilationSource;
  /** The current Git commit, if this is a Git checkout. */
  readonly commit?: string;
}

/**
 * Compares each deployed contract with the current build, in three ways:
 * - The runtime code must match, ignoring immutables.
 * - The address must match the CREATE2 address for the creation code and the constructor arguments in the deployment
 *   file. This also verifies the immutables and everything else that the constructor set.
 * - Those constructor arguments must match the ones derived from the deployment parameters.
 */
export async function verifyCode(options: VerifyCodeOptions): Promise<readonly Finding[]> {
  const findings = createdOf(options).map(async (created) => {
    const { subject, contract } = created;
    const code = await options.provider.getCode(contract.address);
    return [
      await compareCode(options, created, code),
      await compareAddress(options, created),
      finding(`${subject} code as recorded`, contract.codeHash, code === "0x" ? "none" : keccak256(hexToBytes(code))),
    ];
  });
  return [...(await Promise.all(findings)).flat(), ...(await compareArguments(options))];
}

/** A contract from the deployment file, with the name and salt needed to recompute its code and address. */
interface Created {
  /** The contract's name in reports. */
  readonly subject: string;
  readonly name: ContractName;
  readonly contract: ContractDeployment;
  readonly salt: string;
}

function createdOf({ deploymentFile, parameters }: VerifyCodeOptions): readonly Created[] {
  const contracts = (Object.entries(deploymentFile.contracts) as [ContractName, ContractDeployment][]).map(
    ([name, contract]) => {
      return { subject: name, name, contract, salt: saltOf(parameters.salt, deploymentFile.deployer, name) };
    },
  );
  const lockboxes = (deploymentFile.lockboxes ?? []).map((lockbox) => {
    return { subject: lockboxName(lockbox), name: "Lockbox", contract: lockbox, salt: LOCKBOX_SALT } as const;
  });
  return [...contracts, ...lockboxes];
}

const SAME_CODE = "that of this build";

async function compareCode(
  { compilations, commit }: VerifyCodeOptions,
  created: Created,
  code: string,
): Promise<Finding> {
  const { name, contract } = created;
  const subject = `${created.subject} code`;
  if (code === "0x") return finding(subject, SAME_CODE, "none");
  const elsewhere =
    contract.commit === undefined || contract.commit === commit
      ? ""
      : ` (built from another commit: ${contract.commit}; this is ${commit ?? "a build without a recorded commit"})`;
  if (!isCodeOf(code, await compilations(name))) return finding(subject, SAME_CODE, `other code${elsewhere}`);
  return { subject, expected: SAME_CODE, found: `${SAME_CODE}${elsewhere}`, verdict: "same" };
}

async function compareAddress(
  { artifacts }: VerifyCodeOptions,
  { subject, name, contract, salt }: Created,
): Promise<Finding> {
  const { abi, bytecode } = await artifacts(name);
  const initCode = joinHex(bytecode, interfaceOf(abi).encodeDeploy([...contract.args]));
  return finding(`${subject} address`, create2Address(salt, initCode), contract.address);
}

const SAME_ARGUMENTS = "those of the parameters";

async function compareArguments({
  deploymentFile,
  parameters,
  artifacts,
}: VerifyCodeOptions): Promise<readonly Finding[]> {
  const { contracts } = deploymentFile;
  const creations = creationsOf(parameters, deploymentFile.deployer, artifacts);
  const addresses = Object.fromEntries(creations.map(({ name }) => [name, contracts[name]?.address ?? ZeroAddress]));
  const findings = creations.map(async ({ name, args }): Promise<Finding> => {
    const subject = `${name} arguments`;
    const recorded = contracts[name]?.args;
    if (recorded === undefined) return finding(subject, SAME_ARGUMENTS, "no such contract");
    const wanted = await args(addresses);
    const contract = interfaceOf((await artifacts(name)).abi);
    if (contract.encodeDeploy(wanted) === contract.encodeDeploy(recorded)) {
      return finding(subject, SAME_ARGUMENTS, SAME_ARGUMENTS);
    }
    if (isDecided(deploymentFile, name, serializeArgs(wanted), recorded)) {
      return finding(subject, SAME_ARGUMENTS, SAME_ARGUMENTS);
    }
    return finding(subject, JSON.stringify(serializeArgs(wanted)), JSON.stringify(recorded));
  });
  const others = Object.entries(contracts).filter(([name]) => !(name in addresses));
  return [...(await Promise.all(findings)), ...others.map(([name, { address }]) => finding(name, "none", address))];
}

/**
 * Returns true if the constructor arguments differ only in values that admin transactions have changed since the
 * deployment. The network file may have been updated to those new values.
 */
function isDecided(
  { adminTxs = [] }: DeploymentFile,
  name: ContractName,
  wanted: readonly unknown[],
  recorded: readonly unknown[],
): boolean {
  const events = adminTxs.flatMap((adminTx) => adminTx.events).filter(({ contract }) => contract === name);
  const decided = new Set(events.flatMap(({ args }) => Object.values(args).map(String)));
  const present = leavesOf(wanted);
  const created = leavesOf(recorded);
  return [...new Set([...present.keys(), ...created.keys()])].every((place) => {
    const now = present.get(place);
    const before = created.get(place);
    return now === before || decided.has(now ?? before ?? "");
  });
}

/** Flattens nested constructor arguments into a map from each value's path to the value. */
function leavesOf(value: unknown, place = ""): ReadonlyMap<string, string> {
  if (typeof value !== "object" || value === null) return new Map([[place, String(value)]]);
  return new Map(Object.entries(value).flatMap(([key, inner]) => [...leavesOf(inner, `${place}.${key}`)]));
}
