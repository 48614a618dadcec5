import { task } from "hardhat/config";
import { openSession, withExplainedErrors } from "../session";
import { withSessionParams, type CommonArgs } from "../taskParams";
import { showDeployment, type DeploymentStatus } from "./showDeployment";

withSessionParams(
  task("status", "Summarizes a deployment: addresses, pauses, stakes, validators, lanes and scheduled calls"),
).setAction(async (args: CommonArgs, hre): Promise<DeploymentStatus> => {
  const session = await openSession(hre, args);
  return withExplainedErrors(session, () => showDeployment(session));
});
