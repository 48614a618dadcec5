import type { Interface, ErrorDescription } from "ethers";
import { RelayerError, ContractRevert } from "../errors";

/** Decodes the first return value of a view function. A malformed answer is the endpoint's fault and retriable. */
export function contractAnswer<Value>(contract: Interface, name: string, answer: string): Value {
  try {
    return contract.decodeFunctionResult(name, answer)[0] as Value;
  } catch (cause) {
    throw new RelayerError("ENDPOINT_UNAVAILABLE", `an endpoint returned a malformed answer to ${name}`, {
      retriable: true,
      cause,
    });
  }
}

/** Decodes revert data; undefined if it is not an error of this contract. */
export function contractError(contract: Interface, { data }: ContractRevert): ErrorDescription | undefined {
  try {
    return contract.parseError(data) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Name of a revert's error; its data if it is not an error of this contract. */
export const revertName = (contract: Interface, revert: ContractRevert): string =>
  contractError(contract, revert)?.name ?? revert.data;

/** Returns a revert, which is an answer; rethrows any other error. */
export function revertOf(error: unknown): ContractRevert {
  if (error instanceof ContractRevert) return error;
  throw error;
}
