import { task } from "hardhat/config";
import { formatEther, formatUnits } from "ethers";
import { buildCompilations } from "../deploy/build/compilation";
import { deploy, type Deployment } from "../deploy/deployment";
import { deployerOf, type DeploymentEvent } from "../deploy/deploymentRun";
import { feesOf, noMoreThan } from "../deploy/transactions/gasPrice";
import { buildOrigin } from "../deploy/deploymentFile/origin";
import { checkExposure } from "../deploy/parameters/exposure";
import { preflight, type Preflight } from "../deploy/preflight";
import {
  fileDeploymentStore,
  memoryDeploymentStore,
  type DeploymentFile,
} from "../deploy/deploymentFile/deploymentFile";
import { withDeploymentLock } from "../deploy/deploymentFile/deploymentLock";
import { readRoleTable } from "../deploy/roles/roleTable";
import { cautionsOf } from "../deploy/validateParameters";
import { networkParameters } from "./networkParameters";
import { TaskError } from "./taskError";
import { withExplainedErrors, openBuildSession } from "./session";
import { withSessionParams, type BuildArgs } from "./taskParams";

withSessionParams(
  task("deploy", "Deploys all contracts, opens the lanes and transfers the roles. Resumes an interrupted deployment"),
)
  .addFlag("noCompile", "Skip compilation and use the existing build artifacts")
  .setAction(async (args: BuildArgs, hre): Promise<DeploymentFile> => {
    const session = await openBuildSession(hre, args);
    const { artifacts, provider, say } = session;
    const account = await session.signer();
    const parameters = await networkParameters(session);
    const signer = deployerOf({ signer: account, parameters });
    // The in-process chain is discarded when this command ends, so a saved deployment file would be stale.
    const forgotten = session.network === "hardhat" && args.deployment === undefined;
    const deploymentStore = forgotten ? memoryDeploymentStore() : fileDeploymentStore(session.deploymentPath);
    for (const caution of cautionsOf(parameters)) say(`  caution: ${caution}`);
    // Set fees explicitly on a local chain too, where Hardhat would raise the gas price with each transaction, far
    // above the estimate shown.
    const fees = session.fees ?? (() => feesOf(provider, session.chainId));
    const plan = await withExplainedErrors(session, () =>
      preflight({ deployer: account.address, provider, parameters, artifacts, fees }),
    );
    for (const line of describePlan(plan, parameters.live)) say(`  ${line}`);
    const { gas, gasPrice, balance } = plan;
    if (gas > 0n) {
      const exposure = await withExplainedErrors(session, async () => checkExposure(parameters, await session.time()));
      for (const line of exposure) say(`  ${line}`);
      await session.confirm(
        `Deploy on ${session.network} (chain ${session.chainId}) from ${account.address} (balance: ` +
          `${formatEther(balance)} native tokens). Roles go to the multisig ${parameters.multisig} and the ` +
          `guardian ${parameters.guardian}. The security council is ${parameters.council}`,
      );
    }
    let used = 0n;
    let paid = 0n;
    let sent = "";
    const observe = (event: DeploymentEvent): void => {
      used += event.gasUsed ?? 0n;
      paid += event.fee ?? 0n;
      if (event.phase === "done") say(`  ${event.step}: already done`);
      if (event.phase === "retrying") say(`  ${event.step}: not accepted yet (${event.reason}), so sending it again`);
      if (event.phase === "mined") say(`  ${event.step}: ${event.gasUsed} gas, ${event.transaction}`);
      // An earlier run sent this step's transaction, but stopped before saving it to the deployment file.
      if (event.phase === "recorded" && event.step !== sent) say(`  ${event.step}: found on chain and saved`);
      if (event.phase === "mined") sent = event.step;
    };
    const origin = buildOrigin(buildCompilations(hre.config.paths.artifacts));
    const run = (): Promise<Deployment> =>
      deploy({ signer, parameters, deploymentStore, artifacts, observe, origin, fees: noMoreThan(gasPrice, fees) });
    const { deploymentFile } = await withExplainedErrors(session, () =>
      forgotten ? run() : withDeploymentLock(session.deploymentPath, run),
    );
    const width = Math.max(...Object.keys(deploymentFile.contracts).map((name) => name.length));
    for (const [name, { address }] of Object.entries(deploymentFile.contracts)) say(`${name.padEnd(width)} ${address}`);
    const left = await withExplainedErrors(session, () =>
      readRoleTable({ provider: signer.provider ?? provider, parameters, deploymentFile, artifacts }),
    );
    const different = left.rows.filter(({ verdict }) => verdict !== "same");
    if (different.length > 0) {
      const list = different.map(({ verdict, role, ability, member }) => `${verdict}: ${role}, ${ability}, ${member}`);
      throw new TaskError(
        `The roles on chain differ from deploy/roles/roles.ts and the parameters:\n${list.join("\n")}`,
      );
    }
    if (!left.complete) {
      say("This RPC endpoint does not serve logs. Run `roles` and `verify:state` with one that does.");
    }
    say(
      `${used} gas used, ${formatEther(paid)} native tokens paid. Deployer ${deploymentFile.deployer} holds no role.`,
    );
    say(forgotten ? "Not saved: the in-process chain is temporary" : `Deployment saved to ${session.deploymentPath}`);
    await session.said();
    return deploymentFile;
  });

/** Returns the lines that the deployer reviews. The accounts of a local chain are not worth listing. */
function describePlan(plan: Preflight, live: boolean): readonly string[] {
  const { accounts, missing, present, gas, gasPrice, cost, expectedGas, expectedCost } = plan;
  return [
    ...(live ? [...accounts.descriptions, ...accounts.cautions.map((caution) => `caution: ${caution}`)] : []),
    `${missing.length} contracts to create, ${present.length} exist`,
    `about ${expectedGas} gas at ${formatUnits(gasPrice, "gwei")} gwei: ${formatEther(expectedCost)} native tokens; ` +
      `at most ${gas} gas: ${formatEther(cost)} native tokens`,
  ];
}
