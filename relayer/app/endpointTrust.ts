import { isBsc, isLocalChain } from "../../protocol/chains";
import type { ChainConfig } from "../config/config";
import { withoutCredentials } from "../../runtime/secretUrl";

/**
 * Describes the RPC providers that the relayer must trust for a chain's state. Returns undefined for local chains, and
 * for chains such as BSC whose state is verified from validator votes.
 */
export function endpointTrust({ chainId, endpoints, quorum, votes, quorumFallback }: ChainConfig): string | undefined {
  if (!quorumFallback && (votes !== undefined || isBsc(chainId) || isLocalChain(chainId))) return undefined;
  // An endpoint that is given as a plain URL has that URL as its provider.
  const operators = [...new Set(endpoints.map(({ operator }) => withoutCredentials(operator)))].join(", ");
  if (endpoints.every(({ own }) => own)) return `only your own nodes (${operators})`;
  return `RPC providers, of which ${quorum} must agree (${operators})`;
}
