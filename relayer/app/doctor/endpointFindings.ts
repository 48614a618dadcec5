import { isBsc, isLocalChain } from "../../../protocol/chains";
import { documentLink } from "../../../runtime/hints";
import type { ChainConfig, RelayerConfig } from "../../config/config";
import { LANE_TOPICS } from "../../cassini/gatewayLogs";
import {
  probeEndpoints,
  serving,
  type EndpointReport,
  type EndpointService,
  type ProbeCheck,
  type ProbeOptions,
} from "../../../runtime/chain/endpointProbe";
import { fields, quantity } from "../../../runtime/chain/endpoints/quantity";
import { RpcClient } from "../../../runtime/chain/endpoints/rpc";
import { fail, find, type Finding } from "./finding";

/** Largest accepted difference between this clock and a block's timestamp, in seconds. */
const SKEW_SECONDS = 120;

/**
 * Who reads a chain. A relayer needs logs from one RPC provider. A site needs them from a quorum, because its indexer
 * cannot prove them. A site's visitors need none.
 */
export type ChainUser = "relayer" | "site" | "visitors";

/** Returns true if a chain's finality is verified from the votes of BSC's validators. */
export const isVoted = ({ chainId, votes, quorumFallback }: ChainConfig): boolean =>
  !quorumFallback && (votes !== undefined || isBsc(chainId));

/** Returns the settings with which a running relayer reads a chain, in the form that the probe takes. */
export function probeOptionsOf(chain: ChainConfig): ProbeOptions {
  return {
    urls: chain.endpoints.map(({ url }) => url),
    chainId: chain.chainId,
    timeoutMs: chain.requestTimeoutMs,
    forks: chain.forks,
    epochLength: chain.votes?.epochLength,
    hasVotes: isVoted(chain),
    finality: chain.finality,
    logRange: chain.logRange,
    contract: { address: chain.gateway, topics: LANE_TOPICS, startBlock: chain.startBlock },
  };
}

/**
 * Probes a chain's RPC endpoints. An endpoint that lacks proofs or logs gets only a warning if others make up for it.
 * @returns The findings, and the chain with only those endpoints that responded with its chain ID.
 */
export async function endpointFindings(
  chain: ChainConfig,
  user: ChainUser,
  signal: AbortSignal,
): Promise<{ readonly findings: readonly Finding[]; readonly reachable: ChainConfig }> {
  const { endpoints } = await probeEndpoints(probeOptionsOf(chain), signal);
  const providersOf = (service: EndpointService): number => {
    const urls = serving(endpoints, service).map(({ url }) => url);
    return new Set(chain.endpoints.filter(({ url }) => urls.includes(url)).map(({ operator }) => operator)).size;
  };
  const logProviders = { relayer: 1, site: chain.quorum, visitors: 0 }[user];
  const findings = endpoints.flatMap((endpoint) =>
    endpoint.checks.flatMap((check) => {
      const needed = check.service === "logs" || check.service === "history" ? logProviders : 1;
      if (needed === 0) return [];
      return findingOf(chain, endpoint, check, { needed, isCovered: providersOf(check.service) >= needed });
    }),
  );
  const reachable = chain.endpoints.filter((_, index) => endpoints[index]?.checks[0]?.ok === true);
  return { findings, reachable: { ...chain, endpoints: reachable } };
}

/** Converts a check of the probe. `needed` providers must serve its service, and `isCovered` is true if they do. */
function findingOf(
  chain: ChainConfig,
  { name, isUsable }: EndpointReport,
  { service, method, ok, detail }: ProbeCheck,
  { needed, isCovered }: { readonly needed: number; readonly isCovered: boolean },
): Finding {
  const { check, remedy } = textsOf(chain)[service];
  const subject = `${chain.name} ${name}`;
  if (ok) return { subject, check, ok, detail };
  const failed = { subject, check, ok, detail: `${method} failed: ${detail}` };
  const warning = { ...failed, ok: true, isWarning: true };
  if (service === "logs" && !isUsable) {
    return { ...failed, remedy: "Remove this RPC endpoint, because its empty responses can hide events." };
  }
  if (service === "chain" || service === "blocks") return { ...failed, remedy };
  if (isCovered) {
    return { ...warning, remedy: "Another RPC endpoint serves this. If that one fails, this one cannot replace it." };
  }
  const quorum = needed > 1 ? ` The site's indexer needs these logs from ${needed} RPC providers.` : "";
  return { ...(service === "history" ? warning : failed), remedy: remedy + quorum };
}

function textsOf({ name, chainId, finality }: ChainConfig): Record<EndpointService, { check: string; remedy: string }> {
  return {
    chain: {
      check: "returns the expected chain id",
      remedy: `Use a working RPC URL for chain ${chainId}, or another deployment file for ${name}.`,
    },
    blocks: {
      check: `returns the ${finality} block`,
      remedy:
        "Use another RPC endpoint. If every provider fails, see " +
        `${documentLink("docs/guides/operate/hard-forks.md")}.`,
    },
    proofs: {
      check: "serves storage proofs",
      remedy: "Add an RPC endpoint that serves eth_getProof by block number, and not only by tag.",
    },
    logs: {
      check: "serves logs",
      remedy: "Add an RPC endpoint that serves eth_getLogs. If the request timed out, lower logRange.",
    },
    history: {
      check: "keeps the logs since the deployment",
      remedy: "Add an RPC endpoint that keeps older logs, because a first start reads them all.",
    },
  };
}

/**
 * Returns the configuration with these chains instead of its own. Chains that have no endpoint are removed, along with
 * their lanes and rollup.
 */
export function withChains(config: RelayerConfig, given: readonly ChainConfig[]): RelayerConfig {
  const chains = given.filter(({ endpoints }) => endpoints.length > 0);
  const has = (chainId: bigint): boolean => chains.some((chain) => chain.chainId === chainId);
  const { lanes, rollup } = config;
  return {
    ...config,
    chains,
    lanes: lanes.filter(({ sourceChainId, targetChainId }) => has(sourceChainId) && has(targetChainId)),
    rollup: rollup !== undefined && has(rollup.chainId) ? rollup : undefined,
  };
}

/** Checks that the latest block of each RPC endpoint agrees with this machine's clock. */
export function clockFindings(chain: ChainConfig, signal: AbortSignal): Promise<Finding>[] {
  const remedy = "Synchronize this machine's clock with NTP, and check that the RPC node is synced.";
  return chain.endpoints.map(({ url }) => {
    const rpc = new RpcClient(url, chain.requestTimeoutMs);
    return find(`${chain.name} ${rpc.name}`, "agrees with the local clock", remedy, async () => {
      const { timestamp } = fields(await rpc.request("eth_getBlockByNumber", ["latest", false], signal), "block");
      const ahead = Number(quantity(timestamp, "timestamp")) - Math.floor(Date.now() / 1000);
      // Local chains produce blocks only on demand.
      if (ahead > SKEW_SECONDS || (ahead < -SKEW_SECONDS && !isLocalChain(chain.chainId))) {
        fail(`the latest block is ${Math.abs(ahead)} s ${ahead > 0 ? "ahead of" : "behind"} the local clock`);
      }
      return `latest block ${Math.abs(ahead)} s ${ahead > 0 ? "ahead" : "ago"}`;
    });
  });
}
