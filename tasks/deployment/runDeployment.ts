import { formatEther } from "ethers";
import { deploy, setupStepsOf } from "../../deploy/deployment";
import {
  deploymentFilePath,
  fileDeploymentStore,
  memoryDeploymentStore,
  type DeploymentFile,
  type DeploymentStore,
} from "../../deploy/deploymentFile/deploymentFile";
import { buildOrigin } from "../../deploy/deploymentFile/origin";
import type { DeploymentParameters } from "../../deploy/parameters";
import { checkExposure } from "../../deploy/parameters/exposure";
import { preflight, type Preflight } from "../../deploy/preflight";
import { readRoleTable } from "../../deploy/roles/roleTable";
import { noMoreThan } from "../../deploy/transactions/gasPrice";
import { awaitFinality } from "../../deploy/transactions/transactions";
import { isBsc, nativeSymbolOf } from "../../protocol/chains";
import { CEILING_FACTOR } from "../../sdk/chain/fees";
import { withExplainedErrors, type Session } from "../session";
import type { TaskSigner } from "../signers/accounts";
import { TaskError } from "../taskError";
import { feesToOffer } from "../openSender";
import { openDeployer } from "./openDeployer";
import { briefQuestion, describeCeiling, describePlan, fullQuestion } from "./describePlan";
import { DeploymentProgress } from "./deploymentProgress";
import { requireReleasedBuild } from "../../deploy/build/releasedBuild";
import { compilationsOf } from "../artifacts";
import { runOf } from "../taskRun";
import { lockingDeployment } from "../fileChanges";
import { currentDryRun } from "../dryRun/dryRun";
import { previewDeployment } from "./previewDeployment";

export interface DeploymentRequest {
  /** The deployer, which pays for every transaction and keeps no role. */
  readonly account: TaskSigner;
  readonly parameters: DeploymentParameters;
  /** The value of `--nonce`. */
  readonly nonce?: number | undefined;
  /**
   * Omits the cautions, the account notes, the exposure and the address table, because nobody chose the parameters. It
   * also omits the contracts' origin, because the packed build does not record one.
   */
  readonly isTrial?: boolean;
  /** For a dry run, the balance that the deployer will have once it is funded. */
  readonly balance?: bigint | undefined;
}

/**
 * Checks a deployment, asks for confirmation, sends the steps that are still missing, and checks the resulting roles.
 * Returns the deployment file.
 *
 * @throws TaskError if a check fails, if the user declines, or if a step fails. Calling it again resumes the deployment.
 */
export function runDeployment(session: Session, request: DeploymentRequest): Promise<DeploymentFile> {
  const path = session.deploymentPath;
  // The in-process chain is discarded when this command ends, so a saved deployment file would be stale.
  const isTemporary = session.network === "hardhat" && path === deploymentFilePath("hardhat");
  return withExplainedErrors(session, async () => {
    if (session.live) await requireReleasedBuild(session.artifacts);
    const dryRun = currentDryRun();
    if (dryRun !== undefined) {
      const { account, parameters, isTrial = false, balance } = request;
      return previewDeployment(session, dryRun, { deployer: account.address, parameters, isTrial, balance });
    }
    // The lock comes first, because opening the record would stop a run that is in progress.
    const deploymentFile = await (isTemporary
      ? deployTo(memoryDeploymentStore(), session, request)
      : lockingDeployment(path, () => deployTo(fileDeploymentStore(path), session, request)));
    session.say(isTemporary ? "Not saved: the in-process chain is temporary" : `Deployment saved to ${path}`);
    await session.said();
    return deploymentFile;
  });
}

async function deployTo(
  deploymentStore: DeploymentStore,
  session: Session,
  request: DeploymentRequest,
): Promise<DeploymentFile> {
  const { account, parameters, isTrial = false } = request;
  const { artifacts, provider, say } = session;
  const { signer, sender } = await openDeployer(session, account, parameters, request.nonce);
  const fees = () => feesToOffer(session);
  const checking = preflight({ deployer: account.address, provider, parameters, artifacts, fees });
  const plan = await session.waitFor("the preflight checks and the cost estimate", checking);
  const maxPrice = plan.gasPrice * (session.isPriceFixed ? 1n : CEILING_FACTOR);
  await confirmPlan(session, request, plan, maxPrice);

  const stepCount = plan.missing.length + plan.present.length + setupStepsOf(parameters).length;
  const progress = new DeploymentProgress(say, stepCount);
  const { deploymentFile } = await deploy({
    signer,
    sender,
    parameters,
    deploymentStore,
    artifacts,
    observe(event) {
      if (event.phase === "mined") runOf(session.hre).lastDeployed = event.transaction;
      progress.observe(event);
    },
    say: session.live ? (line) => progress.note(line) : undefined,
    ...(!isTrial && { origin: buildOrigin(compilationsOf(session.hre)) }),
    fees: noMoreThan(plan.gasPrice, fees),
    maxPrice,
  });
  const balanced = signer.provider ?? provider;
  if (isBsc(session.chainId)) await awaitFinality(balanced, { say, pollMs: parameters.pollMs });

  if (!isTrial) for (const line of addressTable(deploymentFile)) say(line);
  await checkRoles({ ...session, provider: balanced }, parameters, deploymentFile);
  say(
    `${progress.gasUsed} gas used, ${formatEther(progress.paid)} ${nativeSymbolOf(session.chainId)} paid. ` +
      `Deployer ${deploymentFile.deployer} holds no role.`,
  );
  return deploymentFile;
}

/**
 * Prints the plan, and asks for confirmation unless nothing remains to be sent.
 * @param maxPrice The highest gas price of a replacement, in wei.
 */
async function confirmPlan(
  session: Session,
  request: DeploymentRequest,
  plan: Preflight,
  maxPrice: bigint,
): Promise<void> {
  const { account, parameters, isTrial = false } = request;
  if (!isTrial) for (const line of describePlan(plan, parameters)) session.say(`  ${line}`);
  if (plan.gas === 0n) return;
  const exposure = checkExposure(parameters, await session.time());
  if (!isTrial) for (const line of exposure) session.say(`  ${line}`);
  const action = isTrial ? briefQuestion(plan, parameters) : fullQuestion(plan, parameters, account.address);
  await session.confirm(session.live ? `${action}\n  ${describeCeiling(plan, maxPrice)}` : action);
}

function addressTable({ contracts }: DeploymentFile): readonly string[] {
  const width = Math.max(...Object.keys(contracts).map((name) => name.length));
  return Object.entries(contracts).map(([name, { address }]) => `${name.padEnd(width)} ${address}`);
}

async function checkRoles(
  { provider, artifacts, say, waitFor }: Session,
  parameters: DeploymentParameters,
  deploymentFile: DeploymentFile,
): Promise<void> {
  const reading = readRoleTable({ provider, parameters, deploymentFile, artifacts });
  const { rows, complete } = await waitFor("the check of the roles", reading);
  const different = rows.filter(({ verdict }) => verdict !== "same");
  if (different.length > 0) {
    const list = different.map(({ verdict, role, ability, member }) => `${verdict}: ${role}, ${ability}, ${member}`);
    throw new TaskError(`The roles on chain differ from deploy/roles/roles.ts and the parameters:\n${list.join("\n")}`);
  }
  if (!complete) say("This RPC endpoint does not serve logs. Run `roles` and `verify:state` with one that does.");
}
