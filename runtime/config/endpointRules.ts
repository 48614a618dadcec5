import { isBsc, isLocalChain } from "../../protocol/chains";

export interface ChainEndpoint {
  readonly url: string;
  /** Company or person that runs the endpoint; endpoints of one operator count as one. */
  readonly operator: string;
  /** True for the relayer operator's own node. */
  readonly own: boolean;
}

/** An endpoint as configured; a plain URL counts as its own operator. */
export type GivenEndpoint = string | ChainEndpoint;

/** Reports a problem with the value at a path. */
export type AddIssue = (path: readonly (string | number)[], message: string) => void;

interface GivenChain {
  readonly chainId: bigint;
  readonly rpcUrls: readonly GivenEndpoint[];
  readonly quorum?: number | undefined;
  readonly votes?: unknown;
}

export const endpointOf = (given: GivenEndpoint): ChainEndpoint =>
  typeof given === "string" ? { url: given, operator: given, own: false } : given;

const countOperators = (endpoints: readonly ChainEndpoint[]): number =>
  new Set(endpoints.map(({ operator }) => operator)).size;

/** Default quorum: more than half of the endpoint operators. */
export const majorityOf = (endpoints: readonly ChainEndpoint[]): number =>
  Math.floor(countOperators(endpoints) / 2) + 1;

/** Reserved host names (RFC 2606) and unfilled placeholders of the example. */
const PLACEHOLDER = /<|^https?:\/\/([^/:]+\.)?(example|example\.(com|net|org))([/:]|$)/;

/** Reports endpoints that are placeholders, can never agree, or would have to be trusted alone. */
export function validateEndpoints(chain: GivenChain, addIssue: AddIssue): void {
  const endpoints = chain.rpcUrls.map(endpointOf);
  if (endpoints.length === 0) return;
  const [operators, quorum] = [countOperators(endpoints), chain.quorum ?? majorityOf(endpoints)];
  if (new Set(endpoints.map(({ url }) => url)).size !== endpoints.length) {
    addIssue(["rpcUrls"], "an endpoint is listed twice: remove one");
  }
  if (quorum > operators) {
    addIssue(["quorum"], `${quorum} of ${operators} operators can never agree: lower it or add endpoints of others`);
  }
  if (isLocalChain(chain.chainId)) return;
  endpoints.forEach(({ url }, index) => {
    if (!PLACEHOLDER.test(url)) return;
    addIssue(["rpcUrls", index], "this is a placeholder: name an endpoint that serves eth_getProof and eth_getLogs");
  });
  if (chain.votes === undefined) requireIndependentEndpoints(chain, quorum, addIssue);
}

/**
 * Reports a set of endpoints in which one operator could forge what this relayer signs. On a live chain without
 * verified votes, their agreement is the only evidence.
 */
function requireIndependentEndpoints({ chainId, rpcUrls }: GivenChain, quorum: number, addIssue: AddIssue): void {
  const byHost = new Map<string, string>();
  rpcUrls.forEach((given, index) => {
    if (typeof given === "string") {
      addIssue(
        ["rpcUrls", index],
        "name its operator: { url: <URL>, operator: <name> }, with own: true for your own node",
      );
      return;
    }
    const { host } = new URL(given.url);
    const known = byHost.get(host) ?? given.operator;
    if (known !== given.operator)
      addIssue(["rpcUrls", index], `${host} is listed under ${known} too: one host has one operator`);
    byHost.set(host, known);
  });
  const named = rpcUrls.filter((given) => typeof given !== "string");
  if (named.length < rpcUrls.length || quorum >= 2 || named.every(({ own }) => own)) return;
  if (countOperators(named) > 1) {
    addIssue(
      ["quorum"],
      "one operator alone could forge what is signed: require 2 to agree, or use only your own nodes",
    );
    return;
  }
  const remedy = "add an endpoint of another operator, or your own node with own: true";
  const orVotes = isBsc(chainId) ? "; or give votes.trustedBlock, with which no endpoint is trusted" : "";
  addIssue(["rpcUrls"], `${named[0]?.operator} alone could forge what is signed: ${remedy}${orVotes}`);
}
