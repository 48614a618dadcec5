import { getAddress } from "ethers";
import { subtask, task } from "hardhat/config";
import { buildCompilations, isCodeOf } from "../../deploy/build/compilation";
import { interfaceOf, type QualifiedName } from "../../deploy/contracts";
import { subjectsOf, type SourceSubject } from "../../deploy/publish/publishSources";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { openBuildSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { DEFAULT_PUBLISH_ARGS, publish } from "./publish";

/*
 * Makes hardhat-verify's `verify` task publish in the same way as `verify:all`. The plugin by itself cannot use
 * ETHERSCAN_API_URL, does not know the recorded constructor arguments, and sends the compiler's version without the commit
 * hash that explorers require.
 */

/** The command line, as hardhat-verify has parsed it. */
interface VerifyRequest {
  readonly address: string;
  readonly constructorArgs: readonly unknown[];
  readonly contractFQN?: QualifiedName;
}

task(
  "verify",
  "Publishes one contract's source code on the block explorer, with constructor arguments from the deployment file",
);

subtask("verify:etherscan", async (args: object, hre): Promise<void> => {
  const request = (await hre.run("verify:etherscan-resolve-arguments", args)) as VerifyRequest;
  const session = await openBuildSession(hre, {});
  await publish(session, DEFAULT_PUBLISH_ARGS, async () => [await findSubject(session, request)]);
});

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

  const compilations = buildCompilations(session.hre.config.paths.artifacts);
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
async function findContract({ hre, provider, network }: Session, address: string): Promise<QualifiedName> {
  const code = await provider.getCode(address);
  if (code === "0x") {
    throw new TaskError(`There is no contract at ${address} on ${network}. Check the address and --network.`);
  }
  const compilations = buildCompilations(hre.config.paths.artifacts);
  for (const name of (await hre.artifacts.getAllFullyQualifiedNames()) as QualifiedName[]) {
    const { deployedBytecode } = await hre.artifacts.readArtifact(name);
    if (deployedBytecode.length === code.length && isCodeOf(code, await compilations(name))) return name;
  }
  throw new TaskError(
    `The code at ${address} matches no contract in this build. Check out the commit that was deployed.`,
  );
}
