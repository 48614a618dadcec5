import { isCallException } from "ethers";
import { GATEWAY_MESSAGING } from "../../protocol/abi/gatewayMessaging";
import { BRIDGEABLE_TOKEN } from "../../protocol/abi/bridgeableToken";
import { LOCKBOX } from "../../protocol/abi/lockbox";
import { MESSAGE_ERRORS } from "../../protocol/contractErrors/messages";
import { TOKEN_ERRORS } from "../../protocol/contractErrors/tokens";
import { decodeRevert, revertError, type KnownErrors } from "../chain/preparedCall";
import type { SdkError } from "../errors";

/** The errors of a bridgeable token, a lockbox, and the gateway that they call. */
export const BRIDGE_ERRORS: KnownErrors = {
  abis: [LOCKBOX, BRIDGEABLE_TOKEN, GATEWAY_MESSAGING],
  catalogue: { ...TOKEN_ERRORS, ...MESSAGE_ERRORS },
};

/**
 * Converts the error of a simulation that reverted or ran out of gas into a `CHAIN_REVERTED` error. Any other error is
 * thrown, so that a failed request is never mistaken for the result of the simulation.
 */
export function asRevert(cause: unknown): SdkError {
  const decoded = decodeRevert(cause, BRIDGE_ERRORS);
  if (decoded !== undefined) return decoded;
  if (isCallException(cause) || (cause instanceof Error && /revert|out ?of ?gas/i.test(cause.message))) {
    return revertError(BRIDGE_ERRORS, "unknown", [], cause);
  }
  throw cause;
}
