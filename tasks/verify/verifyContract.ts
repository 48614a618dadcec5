import { getAddress } from "ethers";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { isCodeOf } from "../../deploy/build/compilation";
import { CONTRACT_NAMES, interfaceOf, type QualifiedName } from "../../deploy/contracts";
import { subjectsOf, type SourceSubject } from "../../deploy/publish/publishSources";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { openBuildSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { DEFAULT_PUBLISH_ARGS, publish } from "./publish";
import { compilationsOf } from "../artifacts";

/** The command line of the task `verify`. */
export interface VerifyRequest {
  readonly address: string;
  readonly constructorArgs: readonly unknown[];
  readonly contractFQN?: QualifiedName | undefined;
}

export const VERIFY_DESCRIPTION =
  "Publishes one contract's source code on the block explorer, with constructor arguments from the deployment file";

/** Publishes one contract in the same way as `verify:all`. */
export async function verifyContract(hre: HardhatRuntimeEnvironment, request: VerifyRequest): Promise<void> {
  const session = await openBuildSession(hre, {});
  await publish(session, DEFAULT_PUBLISH_ARGS, async () => [await findSubject(session, request)]);
}

/** Completes the request from the deployment file, or else from the code at the address. */
async function findSubject(session: Session, request: VerifyRequest): Promise<SourceSubject> {
  const { constructorArgs, contractFQN } = request;
  const address = getAddress(request.address);
  const deploymentFile = await fileDeploymentStore(session.deploymentPath).load();
  const subjects =
    deploymentFile !== undefined && BigInt(deploymentFile.chainId) === session.chainId
      ? subjectsOf(deploymentFile)
      : [];
  const recorded = subjects.find((subject) => getAddress(subject.address) === address);
  if (recorded !== undefined && constructorArgs.length === 0 && contractFQN === undefined) return recorded;

  const compilations = compilationsOf(session.hre);
  const { qualifiedName, abi } = await compilations(contractFQN ?? (await findContract(session, address)));
  const args = constructorArgs.length > 0 ? constructorArgs : (recorded?.args ?? []);
  const { inputs } = interfaceOf(abi).deploy;
  if (args.length !== inputs.length) {
    throw new TaskError(
      `The constructor of ${qualifiedName} takes ${inputs.length} arguments, but ${args.length} were given. Add them after ` +
        "the address, or use --constructor-args. For a token that the factory created, run verify:token instead.",
    );
  }
  // The command line has only strings, and ethers would encode the string "false" as true.
  const values = args.map((value, at) => (inputs[at]?.type === "bool" && value === "false" ? false : value));
  return { name: qualifiedName, contract: qualifiedName, address, args: values };
}

/** Returns the name of the compiled contract whose code is at an address. */
async function findContract({ hre, provider, network, artifacts }: Session, address: string): Promise<QualifiedName> {
  const code = await provider.getCode(address);
  if (code === "0x") {
    throw new TaskError(`There is no contract at ${address} on ${network}. Check the address and --network.`);
  }
  const compilations = compilationsOf(hre);
  for (const name of CONTRACT_NAMES) {
    const { deployedBytecode } = await artifacts(name);
    const compilation = deployedBytecode?.length === code.length ? await compilations(name) : undefined;
    if (compilation !== undefined && isCodeOf(code, compilation)) return compilation.qualifiedName;
  }
  for (const name of (await hre.artifacts.getAllFullyQualifiedNames()) as QualifiedName[]) {
    const { deployedBytecode } = await hre.artifacts.readArtifact(name);
    if (deployedBytecode.length === code.length && isCodeOf(code, await compilations(name))) return name;
  }
  throw new TaskError(`The code at ${address} matches no contract in this build. Use the version that was deployed.`);
}
