import { task } from "hardhat/config";
import type { DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { TRIAL_NETWORK } from "../deploy/trial/trialNetwork";
import { compileProduct } from "./artifacts";
import { cautionAboutEndpoint } from "./deployment/endpointCaution";
import { openLaunch } from "./deployment/openLaunch";
import { runDeployment } from "./deployment/runDeployment";
import { withCommonParams, type BuildArgs } from "./taskParams";
import { deployTrial } from "./deployment/deployTrial";

withCommonParams(
  task("deploy", "Deploys all contracts, opens the lanes and transfers the roles. Resumes an interrupted deployment"),
)
  .addFlag("noCompile", "Skip compilation and use the existing build artifacts")
  .setAction(async (args: BuildArgs, hre): Promise<DeploymentFile> => {
    if (hre.network.name === TRIAL_NETWORK) return deployTrial(hre, args);
    const { session, account, parameters } = await openLaunch(hre, args);
    await compileProduct(hre, args);
    await cautionAboutEndpoint(session);
    return runDeployment(session, { account, parameters, nonce: args.nonce });
  });
