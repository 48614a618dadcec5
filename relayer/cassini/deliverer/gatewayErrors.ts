import type { ErrorDescription } from "ethers";
import { GATEWAY } from "../../../protocol/abi/gateway";

/** Reverts that mean that another operator was faster. */
const OVERTAKEN: ReadonlySet<string> = new Set(["NothingToDeliver", "EpochNotNewer"]);

/** Decodes revert data; undefined if it is not an error of the gateway. */
export function gatewayError(data: string): ErrorDescription | undefined {
  try {
    return GATEWAY.parseError(data) ?? undefined;
  } catch {
    return undefined;
  }
}

export function gatewayErrorName(data: string): string | undefined {
  return gatewayError(data)?.name;
}

export function isOvertaken(data: string): boolean {
  const name = gatewayErrorName(data);
  return name !== undefined && OVERTAKEN.has(name);
}
