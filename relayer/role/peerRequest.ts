import { isTestChain } from "../../protocol/chains";
import { within } from "../../runtime/async/abort";
import { publicRequest, serverRequest } from "../../runtime/http/httpRequest";
import { isLoopback } from "../../runtime/http/outbound/outboundProxy";
import type { ChainConfig, RelayerConfig } from "../config/config";

/** Timeout for a peer's response. */
export const PEER_TIMEOUT_MS = 5_000;

/** Returns the URL of a route under an operator's public URL, which may itself contain a path. */
export const peerUrl = (baseUrl: string, route: string): URL =>
  new URL(route, baseUrl.endsWith("/") ? baseUrl : `${baseUrl}/`);

/** Sends a GET to a peer. */
export type PeerRequest = typeof publicRequest;

/** The settings that list hosts which the operator trusts. */
export interface PeerSettings extends Pick<RelayerConfig, "peers"> {
  readonly api?: Pick<RelayerConfig["api"], "publicUrl">;
  readonly chains: readonly { readonly chainId: bigint | number; readonly endpoints: ChainConfig["endpoints"] }[];
}

/**
 * Returns the function used to send requests to peers.
 *
 * A validator can register any URL, so hosts on private networks are blocked unless the operator has configured them. A
 * host counts as configured if it is a static peer, is listed in `more`, is this relayer's own public URL, or is an RPC
 * node in a setup that uses only test chains. If such a node is on this machine, every loopback name counts.
 */
export function peerRequest({ peers, api, chains }: PeerSettings, more: readonly string[] = []): PeerRequest {
  const isTestSetup = chains.every(({ chainId }) => isTestChain(BigInt(chainId)));
  const nodes = isTestSetup ? chains.flatMap(({ endpoints }) => endpoints.map(({ url }) => url)) : [];
  const named = [peers.static, more, api?.publicUrl ?? [], nodes].flat().map((url) => new URL(url).hostname);
  const hasLocalNode = nodes.some((url) => isLoopback(new URL(url).hostname));
  const isAllowed = ({ hostname }: URL): boolean => named.includes(hostname) || (hasLocalNode && isLoopback(hostname));
  return (url, signal) => (isAllowed(url) ? serverRequest : publicRequest)(url, signal);
}

/**
 * Requests an operator's health or readiness route in the same way as the roles contact peers. Rejects with the reason
 * unless the response has status 200.
 */
export function requireOk(
  request: PeerRequest,
  baseUrl: string,
  route: "health" | "ready",
  signal: AbortSignal,
): Promise<void> {
  return within(PEER_TIMEOUT_MS, signal, async (limited) => {
    const { status, body } = await request(peerUrl(baseUrl, route), limited);
    body.destroy();
    if (status !== 200) throw new Error(`HTTP status ${status}`);
  });
}

/** True if {@link requireOk} resolves. */
export const respondsOk = (...asked: Parameters<typeof requireOk>): Promise<boolean> =>
  requireOk(...asked).then(
    () => true,
    () => false,
  );
