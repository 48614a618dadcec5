import type { Interface } from "ethers";
import { RelayerError } from "../errors";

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
