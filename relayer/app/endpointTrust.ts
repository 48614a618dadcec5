import { isBsc, isLocalChain } from "../../protocol/chains";
import type { ChainConfig } from "../config/config";

/**
 * Describes the endpoint operators that are trusted for a chain's state; undefined if it is proven (BSC) or the chain
 * is local.
 */
export function endpointTrust({ chainId, endpoints, quorum, votes }: ChainConfig): string | undefined {
  if (votes !== undefined || isBsc(chainId) || isLocalChain(chainId)) return undefined;
  const operators = [...new Set(endpoints.map(({ operator }) => operator))].join(", ");
  if (endpoints.every(({ own }) => own)) return `only your own nodes (${operators})`;
  return `RPC providers, of which ${quorum} must agree (${operators})`;
}
