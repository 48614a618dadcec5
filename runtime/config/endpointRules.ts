import { isBsc, isLocalChain } from "../../protocol/chains";
import { counted } from "../../protocol/counted";

export interface ChainEndpoint {
  readonly url: string;
  /**
   * The RPC provider, meaning the company or person that runs the endpoint. All endpoints of one provider count once
   * toward a quorum.
   */
  readonly operator: string;
  /** True for the relayer operator's own node. */
  readonly own: boolean;
}

/** An RPC endpoint as written in the configuration. A plain URL counts as a separate provider. */
export type GivenEndpoint = string | ChainEndpoint;

/** Reports a problem with the value at a path. */
export type AddIssue = (path: readonly (string | number)[], message: string) => void;

interface GivenChain {
  readonly chainId: bigint;
  readonly rpcUrls: readonly GivenEndpoint[];
  readonly quorum?: number | undefined;
  readonly votes?: unknown;
  readonly quorumFallback?: boolean;
}

export const endpointOf = (given: GivenEndpoint): ChainEndpoint =>
  typeof given === "string" ? { url: given, operator: given, own: false } : given;

const countOperators = (endpoints: readonly ChainEndpoint[]): number =>
  new Set(endpoints.map(({ operator }) => operator)).size;

/** Returns the default quorum, which is more than half of the RPC providers. */
export const majorityOf = (endpoints: readonly ChainEndpoint[]): number =>
  Math.floor(countOperators(endpoints) / 2) + 1;

/** Matches reserved host names (RFC 2606) and placeholders left over from the example configuration. */
const PLACEHOLDER = /<|^https?:\/\/([^/:]+\.)?(example|example\.(com|net|org))([/:]|$)/;

/**
 * Reports RPC endpoints that are placeholders or duplicates, a quorum that cannot be reached, and setups that would
 * trust a single provider.
 */
export function validateEndpoints(chain: GivenChain, addIssue: AddIssue): void {
  const endpoints = chain.rpcUrls.map(endpointOf);
  if (endpoints.length === 0) return;
  const operators = countOperators(endpoints);
  const quorum = chain.quorum ?? majorityOf(endpoints);
  if (new Set(endpoints.map(({ url }) => url)).size !== endpoints.length) {
    addIssue(["rpcUrls"], "an RPC URL is listed twice. Remove the duplicate.");
  }
  if (quorum > operators) {
    addIssue(
      ["quorum"],
      `a quorum of ${quorum} cannot be reached with ${counted(operators, "RPC provider")}. ` +
        "Lower the quorum, or add endpoints from other providers.",
    );
  }
  if (isLocalChain(chain.chainId)) return;
  endpoints.forEach(({ url }, index) => {
    if (!PLACEHOLDER.test(url)) return;
    addIssue(
      ["rpcUrls", index],
      "this URL is a placeholder. Replace it with an RPC endpoint that supports eth_getProof and eth_getLogs.",
    );
  });
  if (chain.votes === undefined || chain.quorumFallback) requireIndependentEndpoints(chain, quorum, addIssue);
}

/**
 * Reports a set of endpoints in which a single RPC provider could forge the data that this relayer signs. On a live
 * chain without vote verification, agreement between providers is the only evidence.
 */
function requireIndependentEndpoints(chain: GivenChain, quorum: number, addIssue: AddIssue): void {
  const { chainId, rpcUrls, quorumFallback } = chain;
  const byHost = new Map<string, string>();
  rpcUrls.forEach((given, index) => {
    if (typeof given === "string") {
      addIssue(
        ["rpcUrls", index],
        "specify the RPC provider as { url: <URL>, operator: <name> }, and add own: true for your own node.",
      );
      return;
    }
    const { host } = new URL(given.url);
    const known = byHost.get(host) ?? given.operator;
    if (known !== given.operator) {
      addIssue(
        ["rpcUrls", index],
        `${host} is also listed under ${known}. All URLs of one host must have the same operator.`,
      );
    }
    byHost.set(host, known);
  });
  const named = rpcUrls.filter((given) => typeof given !== "string");
  if (named.length < rpcUrls.length || quorum >= 2 || named.every(({ own }) => own)) return;
  if (countOperators(named) > 1) {
    addIssue(
      ["quorum"],
      "a single RPC provider could forge the data that this relayer signs. " +
        "Set the quorum to at least 2, or use only your own nodes.",
    );
    return;
  }
  const remedy =
    "Add an endpoint from another provider, or add your own node as { url: <URL>, operator: <your name>, own: true }.";
  const orVotes =
    isBsc(chainId) && !quorumFallback
      ? " Alternatively, set votes.trustedBlock so that no endpoint has to be trusted."
      : "";
  addIssue(
    ["rpcUrls"],
    `${named[0]?.operator} alone could forge the data that this relayer signs. ${remedy}${orVotes}`,
  );
}
