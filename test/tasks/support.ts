import { join } from "node:path";
import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import hre from "hardhat";
import { buildCompilations } from "../../deploy/build/compilation";
import { deploy, type Deployment } from "../../deploy/deployment";
import { connectContracts, type DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { fileDeploymentStore, type DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import type { Finding } from "../../deploy/finding";
import { verifyState } from "../../deploy/verify/verifyState";
import { TaskError } from "../../tasks/taskError";
import { deployHome, optionsFor, startValidators, testArtifacts } from "../support/scenes/deployment";
import { resetChain } from "../support/sharedFixture";
import { temporaryFolder } from "../support/temporaryFolder";
import { errorOf } from "../support/expectError";
import type { DeploymentParameters } from "../../deploy/parameters";

export interface TasksFixture {
  readonly deployment: Deployment;
  /** File of the deployment's record. */
  readonly file: string;
}

/** A file that does not exist, in a folder that does. */
export async function writeDeploymentFile(): Promise<string> {
  return join(temporaryFolder("deployment-"), "record.json");
}

/** Deploys a chain, with its deployment file on disk. Without parameters, it restores the chain of `deployHome`. */
export async function deployed(parameters?: DeploymentParameters): Promise<TasksFixture> {
  const deployment = parameters === undefined ? await deployHome() : await deploy(await optionsFor(parameters));
  const file = await writeDeploymentFile();
  await fileDeploymentStore(file).save(deployment.deploymentFile);
  return { file, deployment };
}

/** The home chain as it runs. */
export async function running(): Promise<TasksFixture> {
  const fixture = await deployed();
  await startValidators(fixture.deployment);
  return fixture;
}

/** Loads a fixture with the record as it was then: only the chain is reverted. */
export async function afresh<Fixture extends TasksFixture>(fixture: () => Promise<Fixture>): Promise<Fixture> {
  const loaded = await loadFixture(fixture);
  await fileDeploymentStore(loaded.file).save(loaded.deployment.deploymentFile);
  return loaded;
}

/** Findings of `verify:state` that differ from the parameters and the decisions of the record. */
export async function differences({ deployment, file }: TasksFixture): Promise<readonly Finding[]> {
  const deploymentFile = await fileDeploymentStore(file).load();
  const { parameters } = deployment;
  const compilations = buildCompilations(hre.config.paths.artifacts);
  const options = { provider: hre.ethers.provider, artifacts: testArtifacts, compilations, parameters };
  const findings = await verifyState({ ...options, deploymentFile: deploymentFile ?? deployment.deploymentFile });
  return findings.filter(({ verdict }) => verdict !== "same");
}

export function run<Result = unknown>(file: string, name: string, args: object = {}): Promise<Result> {
  return hre.run(name, { deployment: file, quiet: true, ...args }) as Promise<Result>;
}

/** The words of a task that refused. */
export async function errorMessageOf(promise: Promise<unknown>): Promise<string> {
  return (await errorOf(promise, TaskError)).message;
}

/** Runs `action`, and returns the lines that it printed beside its result. */
export async function recordingSay<Result extends object>(
  action: () => Promise<Result>,
): Promise<Result & { readonly lines: readonly string[] }> {
  const lines: string[] = [];
  const { log } = console;
  console.log = (line: string) => void lines.push(line);
  try {
    return { ...(await action()), lines };
  } finally {
    console.log = log;
  }
}

/** Deploys with the task itself on an empty chain, so that `verify:state` finds the parameters that it expects. */
export async function deployedWithDefaults(): Promise<{ readonly file: string } & DeployedContracts> {
  await resetChain();
  const file = await writeDeploymentFile();
  const deploymentFile = await run<DeploymentFile>(file, "deploy", { noCompile: true });
  return { file, ...(await connectContracts(deploymentFile, hre.ethers.provider, testArtifacts)) };
}
