import { join } from "node:path";
import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import hre from "hardhat";
import { buildCompilations } from "../../deploy/build/compilation";
import { deploy, type Deployment } from "../../deploy/deployment";
import { fileRecorder } from "../../deploy/record/record";
import type { Finding } from "../../deploy/finding";
import { verifyState } from "../../deploy/verify/verifyState";
import { TaskError } from "../../tasks/taskError";
import { homeParameters, optionsFor, startValidators, testArtifacts } from "../support/scenes/deployment";
import { temporaryFolder } from "../support/temporaryFolder";

export interface TasksFixture {
  readonly deployment: Deployment;
  /** File of the deployment's record. */
  readonly file: string;
}

/** A file that does not exist, in a folder that does. */
export async function recordFile(): Promise<string> {
  return join(temporaryFolder("deployment-"), "record.json");
}

/** The home chain as it runs. */
export async function running(): Promise<TasksFixture> {
  const file = await recordFile();
  const deployment = await deploy({ ...(await optionsFor(await homeParameters())), recorder: fileRecorder(file) });
  await startValidators(deployment);
  return { deployment, file };
}

/** Loads a fixture with the record as it was then: only the chain is reverted. */
export async function afresh<Fixture extends TasksFixture>(fixture: () => Promise<Fixture>): Promise<Fixture> {
  const loaded = await loadFixture(fixture);
  await fileRecorder(loaded.file).save(loaded.deployment.record);
  return loaded;
}

/** Findings of `verify:state` that differ from the parameters and the decisions of the record. */
export async function differences({ deployment, file }: TasksFixture): Promise<readonly Finding[]> {
  const record = await fileRecorder(file).load();
  const { parameters } = deployment;
  const compilations = buildCompilations(hre.config.paths.artifacts);
  const options = { provider: hre.ethers.provider, artifacts: testArtifacts, compilations, parameters };
  const findings = await verifyState({ ...options, record: record ?? deployment.record });
  return findings.filter(({ verdict }) => verdict !== "same");
}

export function run<Result = unknown>(
  file: string,
  name: string,
  args: Readonly<Record<string, unknown>>,
): Promise<Result> {
  return hre.run(name, { deployment: file, quiet: true, ...args }) as Promise<Result>;
}

/** The words of a task that refused. */
export async function refusal(promise: Promise<unknown>): Promise<string> {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason as Error,
  );
  expect(error, error?.stack).to.be.instanceOf(TaskError);
  return error?.message ?? "";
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
