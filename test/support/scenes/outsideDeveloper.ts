import { parseEther } from "ethers";
import { ethers } from "hardhat";
import { DeploymentFile } from "../../../sdk/exports/deployment";
import { SdkError } from "../../../sdk/exports/errors";
import { accountScene, deployForWebApp, signerAs } from "./accountScene";

/** What a user of the SDK's package has: a deployment file, and a signer with 20,000 COS. */
export async function outsideDeveloper() {
  const home = await deployForWebApp();
  const { cos } = home.token;
  const { user } = accountScene(home);
  const signer = await ethers.provider.getSigner(15);
  await cos.connect(await signerAs({ getAddress: async () => user.address })).transfer(signer, parseEther("20000"));
  return { deployment: DeploymentFile.read(home.deploymentFile), signer, cos };
}

/** Returns the `SdkError` that a function throws. Fails if it throws anything else, or nothing. */
export async function sdkErrorOf(action: () => unknown): Promise<SdkError> {
  try {
    await action();
  } catch (error) {
    if (error instanceof SdkError) return error;
    throw error;
  }
  throw new Error("Expected an SdkError, but nothing was thrown.");
}
