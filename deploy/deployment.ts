import { taskCommand } from "../runtime/hints";
import { missingWires, missingGrants, rollupSetup, type Setup } from "./setupCalls";
import { DeploymentError } from "./deploymentError";
import { connectContracts, type DeployedContracts } from "./deploymentFile/deployedContracts";
import { checkExternal } from "./deploymentFile/external";
import type { DeploymentParameters } from "./parameters";
import { NO_FEES, type LaneParameters } from "./parameters/lanes";
import { ADMIN_ROLE, CONTRACT_ROLES, ROLES } from "./roles/roles";
import { createContracts } from "./createContracts";
import { tokenPlanSetup } from "./tokenPlan";
import { Run, deployerOf, type DeploymentOptions } from "./deploymentRun";
import type { ContractName } from "./contracts";

export interface Deployment extends DeployedContracts {
  readonly parameters: DeploymentParameters;
}

/** Deploys the contracts and grants them their roles. Accounts receive their roles later, in `handOver`. */
export async function deployChain(options: DeploymentOptions): Promise<Deployment> {
  const run = await Run.start(options);
  await createContracts(run);
  await recordExternal(run);
  await grantContractRoles(run);
  return deploymentOf(run);
}

/** Opens a lane from the deployer's account. This only works before the handover. */
export async function openLane(options: DeploymentOptions, lane: LaneParameters): Promise<Deployment> {
  const run = await Run.start(options);
  await addLane(run, lane);
  return deploymentOf(run);
}

/**
 * Sets up layer 2, funds the token plan, appoints the security council, grants every account its roles and removes the
 * deployer's, all in one transaction.
 */
export async function handOver(options: DeploymentOptions): Promise<Deployment> {
  const run = await Run.start(options);
  await giveRolesAway(run);
  return deploymentOf(run);
}

/** Runs a full deployment on one chain: contracts, roles, the configured lanes and the handover. */
export async function deploy(given: DeploymentOptions): Promise<Deployment> {
  const options = { ...given, signer: deployerOf(given) };
  await deployChain(options);
  for (const lane of options.parameters.lanes) await openLane(options, lane);
  return handOver(options);
}

/** Names the steps of a full deployment other than its creations. Each step is one transaction. */
export function setupStepsOf({ games, lanes }: DeploymentParameters): readonly string[] {
  const samples = (games?.samples ?? []).map((name) => `register ${name}`);
  const laneSteps = lanes.flatMap((lane) => [
    `lane ${lane.chainId}`,
    ...(hasFees(lane) ? [`fees of lane ${lane.chainId}`] : []),
  ]);
  return [...samples, "roles", ...laneSteps, "hand over"];
}

/** Returns false if the step "roles" has nothing to send for these contracts, as on a remote chain without applications. */
export function needsContractRoles({ registry }: DeploymentParameters, contracts: readonly ContractName[]): boolean {
  return registry !== undefined || CONTRACT_ROLES.some(({ functions }) => contracts.some((name) => name in functions));
}

function hasFees({ fees = NO_FEES }: LaneParameters): boolean {
  return fees.base + fees.perGas + fees.perByte > 0n;
}

async function deploymentOf(run: Run): Promise<Deployment> {
  const { parameters, signer } = run.options;
  return { parameters, ...(await connectContracts(run.deploymentFile, signer, run.artifacts)) };
}

async function recordExternal(run: Run): Promise<void> {
  const { external: before = {} } = run.deploymentFile;
  const external = await checkExternal(run.provider, run.options.parameters.apps, before);
  if (JSON.stringify(external) !== JSON.stringify(before)) await run.save({ ...run.deploymentFile, external });
}

async function grantContractRoles(run: Run): Promise<void> {
  const step = "roles";
  const setup = await setupOf(run);
  const calls = [...(await missingWires(setup)), ...(await missingGrants(setup, CONTRACT_ROLES))];
  if (calls.length === 0) return run.observe({ step, phase: "done" });
  await requireAdmin(run, step);
  await multicall(run, step, calls);
}

async function addLane(run: Run, lane: LaneParameters): Promise<void> {
  const step = `lane ${lane.chainId}`;
  const gateway = await run.contract("Gateway");
  const open = await gateway.laneChainIds();
  if (open.includes(lane.chainId)) {
    const { remoteGateway } = await gateway.laneState(lane.chainId);
    if (remoteGateway !== lane.gateway) {
      throw new DeploymentError(
        `The lane to chain ${lane.chainId} already points to gateway ${remoteGateway}, not ${lane.gateway}. A ` +
          `lane's gateway cannot be changed.`,
        { key: "LANES" },
      );
    }
  } else {
    await requireAdmin(run, step);
    const data = gateway.interface.encodeFunctionData("addLane", [lane.chainId, lane.gateway, lane.limits]);
    await run.send(step, { to: await gateway.getAddress(), data });
  }
  if (!run.deploymentFile.lanes.some((known) => known.chainId === lane.chainId.toString())) {
    const added = { chainId: lane.chainId.toString(), gateway: lane.gateway };
    await run.save({ ...run.deploymentFile, lanes: [...run.deploymentFile.lanes, added] });
    await run.observe({ step, phase: "recorded" });
  } else {
    await run.observe({ step, phase: "done" });
  }
  await setFees(run, lane);
}

/** Sets a lane's fees, which start at zero. After the handover, only the multisig changes them. */
async function setFees(run: Run, lane: LaneParameters): Promise<void> {
  if (run.deploymentFile.handedOver) return;
  const { chainId, fees = NO_FEES } = lane;
  const step = `fees of lane ${chainId}`;
  const gateway = await run.contract("Gateway");
  const { base, perGas, perByte } = await gateway.laneFees(chainId);
  if (base === fees.base && perGas === fees.perGas && perByte === fees.perByte) {
    if (hasFees(lane)) await run.observe({ step, phase: "done" });
    return;
  }
  await requireAdmin(run, step);
  const data = gateway.interface.encodeFunctionData("setFees", [chainId, fees]);
  await run.send(step, { to: await gateway.getAddress(), data });
}

async function giveRolesAway(run: Run): Promise<void> {
  const step = "hand over";
  const manager = await run.contract("AccessManager");
  const [isAdmin] = await manager.hasRole(ADMIN_ROLE, run.deployer);
  if (isAdmin) {
    const renounce = manager.interface.encodeFunctionData("renounceRole", [ADMIN_ROLE, run.deployer]);
    const setup = await setupOf(run);
    // The setup comes first, because the admin can call these functions only until they are assigned to their role.
    const calls = [...(await missingWires(setup)), ...(await rollupSetup(setup)), ...tokenPlanSetup(setup)];
    const appoint = manager.interface.encodeFunctionData("appointCouncil", [run.options.parameters.council]);
    await multicall(run, step, [...calls, ...(await missingGrants(setup, ROLES)), appoint, renounce]);
  } else {
    await run.observe({ step, phase: "done" });
  }
  if (!run.deploymentFile.handedOver) {
    const { multisig, guardian } = run.options.parameters;
    await run.save({ ...run.deploymentFile, handedOver: true, roleMembers: { multisig, guardian } });
    await run.observe({ step, phase: "recorded" });
  }
}

async function setupOf(run: Run): Promise<Setup> {
  return { ...(await deploymentOf(run)), provider: run.provider, artifacts: run.artifacts };
}

async function requireAdmin(run: Run, step: string): Promise<void> {
  const manager = await run.contract("AccessManager");
  const [isAdmin, delay] = await manager.hasRole(ADMIN_ROLE, run.deployer);
  if (isAdmin && delay === 0n) return;
  throw new DeploymentError(
    `${step}: The deployer ${run.deployer} has handed over its roles and can no longer do this. Use the multisig ` +
      `${run.options.parameters.multisig} instead. To add a lane, run \`${taskCommand("qcp:add-lane")}\`.`,
  );
}

async function multicall(run: Run, step: string, calls: readonly string[]): Promise<void> {
  const manager = await run.contract("AccessManager");
  const data = manager.interface.encodeFunctionData("multicall", [[...calls]]);
  await run.send(step, { to: await manager.getAddress(), data });
}
