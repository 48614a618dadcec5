import { task } from "hardhat/config";
import type { DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { runDeployment } from "./deployment/runDeployment";
import { networkParameters } from "./networkParameters";
import { openBuildSession } from "./session";
import { withSessionParams, type BuildArgs } from "./taskParams";

withSessionParams(
  task("deploy", "Deploys all contracts, opens the lanes and transfers the roles. Resumes an interrupted deployment"),
)
  .addFlag("noCompile", "Skip compilation and use the existing build artifacts")
  .setAction(async (args: BuildArgs, hre): Promise<DeploymentFile> => {
    const session = await openBuildSession(hre, args);
    const account = await session.signer();
    const parameters = await networkParameters(session);
    return runDeployment(session, { account, parameters });
  });
