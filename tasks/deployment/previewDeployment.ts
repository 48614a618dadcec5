import { deploy, needsContractRoles, setupStepsOf } from "../../deploy/deployment";
import { fileDeploymentStore, memoryDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import type { DeploymentParameters } from "../../deploy/parameters";
import { checkExposure } from "../../deploy/parameters/exposure";
import { preflight, type Preflight } from "../../deploy/preflight";
import { CREATE2_PROXY } from "../../protocol/chains";
import type { DryRun } from "../dryRun/dryRun";
import { PreviewSigner } from "../dryRun/previewSigner";
import { mentionUnfinished } from "../dryRun/unfinishedCommands";
import { feesToOffer } from "../openSender";
import type { Session } from "../session";
import { runOf } from "../taskRun";
import { previewCall } from "../transactions/submit";
import { describePlan, fullQuestion } from "./describePlan";

export interface PreviewRequest {
  readonly deployer: string;
  readonly parameters: DeploymentParameters;
  readonly isTrial: boolean;
  /** The balance that the deployer will have, if the real run first waits for funds. */
  readonly balance?: bigint | undefined;
}

/** Makes a deployment's checks, shows its plan and its remaining steps with their cost, and ends the dry run. */
export async function previewDeployment(session: Session, dryRun: DryRun, request: PreviewRequest): Promise<never> {
  const { deployer, parameters, isTrial, balance } = request;
  const { artifacts, provider, say } = session;
  await mentionUnfinished(dryRun, session, runOf(session.hre).command, deployer);
  const fees = () => feesToOffer(session);
  const checking = preflight({ deployer, provider, parameters, artifacts, fees, balance });
  const plan = await session.waitFor("the preflight checks and the cost estimate", checking);
  if (!isTrial) for (const line of describePlan(plan, parameters)) say(`  ${line}`);
  if (plan.gas > 0n) {
    const exposure = checkExposure(parameters, await session.time());
    if (!isTrial) say([...exposure.map((line) => `  ${line}`), fullQuestion(plan, parameters, deployer)].join("\n"));
  }

  const { done, next } = await findNextStep(session, dryRun, request);
  if (next === undefined) {
    say("No step of the deployment is left to send.");
    return dryRun.stop();
  }
  const isCreation = next.call.to === CREATE2_PROXY;
  if (isCreation && (await provider.getCode(CREATE2_PROXY)) === "0x") {
    dryRun.addAction("first deploy the CREATE2 proxy, which this local chain lacks");
  }
  if (!isCreation) await previewCall(session, dryRun, { what: next.step, call: next.call }, deployer);
  addCreations(dryRun, plan, deployer);
  if (!needsContractRoles(parameters, [...plan.missing, ...plan.present])) done.add("roles");
  dryRun.laterSteps.push(...setupStepsOf(parameters).filter((step) => step !== next.step && !done.has(step)));
  const rest = dryRun.transactions.reduce((left, { gas = 0n }) => left - gas, plan.expectedGas);
  if (dryRun.laterSteps.length > 0 && rest > 0n) dryRun.laterEstimate = { gas: rest, cost: rest * plan.gasPrice };
  return dryRun.stop();
}

interface NextStep {
  readonly step: string;
  readonly call: { readonly to: string; readonly data: string };
}

/** Runs the deployment on a copy of its file, up to the first transaction. That makes all checks of the file. */
async function findNextStep(
  { artifacts, provider, deploymentPath }: Session,
  dryRun: DryRun,
  { deployer, parameters }: PreviewRequest,
): Promise<{ readonly done: Set<string>; readonly next: NextStep | undefined }> {
  const deploymentStore = memoryDeploymentStore();
  const saved = await fileDeploymentStore(deploymentPath).load();
  if (saved !== undefined) await deploymentStore.save(saved);
  const done = new Set<string>();
  let next: NextStep | undefined;
  await deploy({
    signer: new PreviewSigner(deployer, provider, dryRun),
    parameters,
    deploymentStore,
    artifacts,
    observe: ({ step }) => void done.add(step),
    stopBefore(step, call) {
      next = { step, call };
      throw new Error(`The dry run ends before the step ${step}.`);
    },
  }).catch((error: unknown) => {
    if (next === undefined) throw error;
  });
  return { done, next };
}

function addCreations(dryRun: DryRun, { creations, gasPrice }: Preflight, from: string): void {
  for (const { name, address, call, gas, isSimulated } of creations) {
    dryRun.addTransaction({
      description: `create ${name} at ${address}`,
      layer: 1,
      from,
      ...call,
      value: 0n,
      gas,
      cost: gas * gasPrice,
      ...(!isSimulated && { notSimulated: "its constructor fails before the earlier contracts exist" }),
    });
  }
}
