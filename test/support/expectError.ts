import { expect } from "chai";
import { DeploymentError } from "../../deploy/deploymentError";
import { RelayerError } from "../../runtime/errors";

/** Returns the error that `action` throws. */
export function thrownBy(action: () => unknown): DeploymentError {
  try {
    action();
  } catch (error) {
    expect(error).to.be.instanceOf(DeploymentError);
    return error as DeploymentError;
  }
  throw new Error("it did not refuse");
}

/** Returns the error that `promise` rejects with, which must be of this class. */
export async function errorOf<Failure>(
  promise: Promise<unknown>,
  type: new (...args: never[]) => Failure,
): Promise<Failure> {
  const error = await promise.then(
    () => expect.fail("it did not fail"),
    (reason: unknown) => reason,
  );
  if (error instanceof type) return error;
  throw error;
}

export const rejection = (promise: Promise<unknown>): Promise<DeploymentError> => errorOf(promise, DeploymentError);

export const failure = (promise: Promise<unknown>): Promise<RelayerError> => errorOf(promise, RelayerError);

export const codeOf = async (promise: Promise<unknown>): Promise<string> => (await failure(promise)).code;
