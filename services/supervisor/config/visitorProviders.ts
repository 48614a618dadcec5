import { isIP } from "node:net";
import { getDomain } from "tldts";
import { isLocalChain } from "../../../protocol/chains";
import type { ChainConfig } from "../../../relayer/config/config";
import { TOTAL_CALLS_PER_SECOND, type VisitorRpcConfig } from "../../../runtime/chain/endpoints/visitorRpc";
import { endpointOf, type ChainEndpoint } from "../../../runtime/config/endpointRules";
import { documentLink } from "../../../runtime/hints";
import { isLoopback } from "../../../runtime/http/outbound/outboundProxy";

/** The most RPC calls per second that visitors get from a provider that the site cannot do without. */
export const SHARED_CALLS_PER_SECOND = 20;

type VisitedChain = Pick<ChainConfig, "chainId" | "endpoints" | "quorum" | "votes"> & {
  readonly visitorRpcUrl?: string | undefined;
};

/** How a site reads one chain for its visitors. */
export interface VisitorProvider extends VisitorRpcConfig {
  /** True if the site needs this provider too, so that the visitors' rate is limited to `SHARED_CALLS_PER_SECOND`. */
  readonly isShared: boolean;
}

/**
 * Returns the registrable domain of a URL, because a provider's quota covers all of an account's keys and subdomains.
 * A node without a domain is identified by its address and port.
 */
function serverOf(url: string): string {
  const { hostname, host, port } = new URL(url);
  if (isLoopback(hostname)) return `localhost:${port}`;
  return isIP(hostname) === 0 ? (getDomain(hostname) ?? host) : host;
}

const isSameProvider = (a: ChainEndpoint, b: ChainEndpoint): boolean =>
  a.operator === b.operator || serverOf(a.url) === serverOf(b.url);

/** Returns true if a chain can be read after visitors have used up the providers of the endpoints in `visited`. */
function worksWithout(
  { endpoints, quorum }: VisitedChain,
  visited: readonly ChainEndpoint[],
  needed = quorum,
): boolean {
  const lost = endpoints.filter((endpoint) => visited.some((each) => isSameProvider(each, endpoint)));
  const left = endpoints.filter((endpoint) => !lost.some((each) => isSameProvider(each, endpoint)));
  return new Set(left.map(({ operator }) => operator)).size >= needed;
}

/**
 * Chooses the visitors' provider for each of a site's chains, of which the first is the home chain. It is the chain's
 * `visitorRpcUrl`, or else the last provider that the site can do without.
 * @param givenRate The value of `web.totalCallsPerSecond`, if it is set.
 */
export function visitorProviders(chains: readonly VisitedChain[], givenRate?: number): readonly VisitorProvider[] {
  const [home] = chains as [VisitedChain];
  const rate = givenRate ?? TOTAL_CALLS_PER_SECOND;
  // Where the votes of BSC's validators prove finality, the sequencer works with any one provider.
  const neededAtHome = home.votes === undefined ? home.quorum : 1;
  /** The endpoints that visitors may use up. One account at a provider can serve several chains. */
  const givenUp: ChainEndpoint[] = [];
  return chains.map((chain) => {
    const { chainId, endpoints, visitorRpcUrl } = chain;
    const isSpare = (endpoint: ChainEndpoint): boolean =>
      worksWithout(home, [...givenUp, endpoint], neededAtHome) && (chain === home || worksWithout(chain, [endpoint]));
    const candidates = visitorRpcUrl === undefined ? endpoints : [endpointOf(visitorRpcUrl)];
    const spare = candidates.findLast(isSpare);
    if (spare !== undefined) givenUp.push(spare);
    const { url } = spare ?? (candidates.at(-1) as ChainEndpoint);
    // A local node has no quota, so its operator may set any rate.
    const isShared = spare === undefined && !(isLocalChain(chainId) && givenRate !== undefined);
    return { url, isShared, totalCallsPerSecond: isShared ? Math.min(rate, SHARED_CALLS_PER_SECOND) : rate };
  });
}

/** Returns a line for each chain whose visitors get only the small rate. */
export function sharedEndpointWarnings(site: {
  readonly chains: readonly { readonly name: string }[];
  readonly visitorProviders: readonly VisitorProvider[];
}): readonly string[] {
  const limited = site.chains.filter((_chain, at) => site.visitorProviders[at]?.isShared);
  return limited.map(
    ({ name }) =>
      `! ${name}: the site has no RPC provider to spare, so all visitors together get only ${SHARED_CALLS_PER_SECOND} ` +
      "calls per second. Set visitorRpcUrl to an endpoint of another provider. " +
      `See ${documentLink("docs/guides/operate/host-site.md#choose-the-visitors-rpc-provider")}`,
  );
}
