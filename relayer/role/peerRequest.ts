import { isTestChain } from "../../protocol/chains";
import { within } from "../../runtime/async/abort";
import { httpRequest, publicRequest } from "../../runtime/http/httpRequest";
import type { ChainConfig, RelayerConfig } from "../config/config";

/** Longest wait for a peer's answer. */
export const PEER_TIMEOUT_MS = 5_000;

/** URL of a route at an operator's endpoint, which may have a path of its own. */
export const peerUrl = (baseUrl: string, route: string): URL =>
  new URL(route, baseUrl.endsWith("/") ? baseUrl : `${baseUrl}/`);

/** Sends a GET to a peer. */
export type PeerRequest = typeof publicRequest;

/** The settings that name hosts. */
export interface PeerSettings extends Pick<RelayerConfig, "peers"> {
  readonly api?: Pick<RelayerConfig["api"], "publicUrl">;
  readonly chains: readonly { readonly chainId: bigint | number; readonly endpoints: ChainConfig["endpoints"] }[];
}

/**
 * Returns the way to ask peers. A validator registers any URL, so a private host is reached only if the operator has
 * named it: as a peer, also in `more`, as its own endpoint, or as the node of a test network.
 */
export function peerRequest({ peers, api, chains }: PeerSettings, more: readonly string[] = []): PeerRequest {
  const isTrial = chains.every(({ chainId }) => isTestChain(BigInt(chainId)));
  const nodes = isTrial ? chains.flatMap(({ endpoints }) => endpoints.map(({ url }) => url)) : [];
  const named = [peers.static, more, api?.publicUrl ?? [], nodes].flat().map((url) => new URL(url).hostname);
  return (url, signal) => (named.includes(url.hostname) ? httpRequest : publicRequest)(url, signal);
}

/** Asks an operator's endpoint in the same way as the roles do; rejects with the reason unless it answers 200. */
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
