import { expect } from "chai";
import { DeploymentError } from "../../deploy/deploymentError";

/** Returns the error that `action` throws. */
export function refusalOf(action: () => unknown): DeploymentError {
  try {
    action();
  } catch (error) {
    expect(error).to.be.instanceOf(DeploymentError);
    return error as DeploymentError;
  }
  throw new Error("it did not refuse");
}

/** Returns the error that `promise` rejects with. */
export async function rejection(promise: Promise<unknown>): Promise<DeploymentError> {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  expect(error).to.be.instanceOf(DeploymentError);
  return error as DeploymentError;
}
