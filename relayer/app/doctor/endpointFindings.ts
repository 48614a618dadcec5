import { laneSlots } from "../../../protocol/crosschain/laneStorage";
import { isLocalChain } from "../../../protocol/chains";
import type { ChainConfig, RelayerConfig } from "../../config/config";
import { LANE_TOPICS } from "../../cassini/gatewayLogs";
import { RpcClient } from "../../../runtime/chain/endpoints/rpc";
import { LogPager } from "../../../runtime/chain/logs/logPager";
import { fail, find, type Finding } from "./finding";

/** Largest accepted difference between this clock and a block's timestamp, in seconds. */
const SKEW_SECONDS = 120;

interface BlockView {
  readonly number: string;
  readonly timestamp: string;
}

async function blockAt(rpc: RpcClient, tag: string, signal: AbortSignal): Promise<BlockView> {
  const block = (await rpc.request("eth_getBlockByNumber", [tag, false], signal)) as BlockView | null;
  return block ?? fail(`the endpoint has no ${tag} block`);
}

/** Returns the label that identifies an RPC endpoint in the findings. */
const subjectOf = (chain: ChainConfig, rpc: RpcClient): string => `${chain.name} ${rpc.name}`;

export function chainIdFinding(chain: ChainConfig, url: string, signal: AbortSignal): Promise<Finding> {
  const rpc = new RpcClient(url, chain.requestTimeoutMs);
  const remedy =
    `If the chain ID is wrong, correct chains[${chain.name}].rpcUrls or the chain's deployment file. If the ` +
    `RPC endpoint did not respond, try again or replace it. Its other checks are skipped until this one passes.`;
  return find(subjectOf(chain, rpc), "returns the expected chain id", remedy, async () => {
    const chainId = BigInt((await rpc.request("eth_chainId", [], signal)) as string);
    return chainId === chain.chainId
      ? `chain ${chainId}`
      : fail(`chain ${chainId}, but the deployment file is for chain ${chain.chainId}`);
  });
}

/**
 * Returns the configuration without the failing RPC endpoints listed in `ill`. Chains that have no endpoint left are
 * also removed, along with their lanes and rollup.
 */
export function withoutEndpoints(config: RelayerConfig, ill: ReadonlySet<string>): RelayerConfig {
  const chains = config.chains
    .map((chain) => ({ ...chain, endpoints: chain.endpoints.filter(({ url }) => !ill.has(`${chain.name} ${url}`)) }))
    .filter(({ endpoints }) => endpoints.length > 0);
  const has = (chainId: bigint): boolean => chains.some((chain) => chain.chainId === chainId);
  const { lanes, rollup } = config;
  return {
    ...config,
    chains,
    lanes: lanes.filter(({ sourceChainId, targetChainId }) => has(sourceChainId) && has(targetChainId)),
    rollup: rollup !== undefined && has(rollup.chainId) ? rollup : undefined,
  };
}

/**
 * Checks that an RPC endpoint supports the requests that a relayer makes. `remote` is the ID of any chain to which the
 * gateway has a lane.
 */
export function endpointFindings(
  chain: ChainConfig,
  url: string,
  remote: bigint,
  signal: AbortSignal,
): Promise<Finding>[] {
  const rpc = new RpcClient(url, chain.requestTimeoutMs);
  const subject = subjectOf(chain, rpc);
  return [
    find(
      subject,
      `returns the ${chain.finality} block`,
      `Use another RPC endpoint or another finality tag.`,
      async () => {
        const { number } = await blockAt(rpc, chain.finality, signal);
        return `block ${BigInt(number)}`;
      },
    ),
    find(
      subject,
      "serves storage proofs",
      `Use an RPC endpoint that supports eth_getProof for the ${chain.finality} block.`,
      async () => {
        const slots = laneSlots(remote).slice(0, 1);
        const proof = (await rpc.request("eth_getProof", [chain.gateway, slots, chain.finality], signal)) as {
          readonly storageProof?: readonly unknown[];
        } | null;
        return proof?.storageProof?.length === 1
          ? "eth_getProof works"
          : fail("eth_getProof returned no storage proof");
      },
    ),
    find(
      subject,
      "serves logs",
      "Use an RPC endpoint that supports eth_getLogs. If the request timed out, lower logRange.",
      async () => {
        const to = BigInt((await blockAt(rpc, chain.finality, signal)).number);
        const pager = new LogPager({ ask: (...request) => rpc.request(...request), failed: fail }, chain.logRange);
        const filter = { address: chain.gateway, topics: LANE_TOPICS };
        const { logs, from } = await pager.page(filter, { from: 0n, to }, "newest first", signal);
        return `${logs.length} logs in a request for ${to - from + 1n} blocks`;
      },
    ),
    find(
      subject,
      "agrees with the local clock",
      "Synchronize this machine's clock with NTP, and check that the RPC node is synced.",
      async () => {
        const { timestamp } = await blockAt(rpc, "latest", signal);
        const ahead = Number(BigInt(timestamp)) - Math.floor(Date.now() / 1000);
        // Local chains produce blocks only on demand.
        if (ahead > SKEW_SECONDS || (ahead < -SKEW_SECONDS && !isLocalChain(chain.chainId))) {
          fail(`the latest block is ${Math.abs(ahead)} s ${ahead > 0 ? "ahead of" : "behind"} the local clock`);
        }
        return `latest block ${Math.abs(ahead)} s ${ahead > 0 ? "ahead" : "ago"}`;
      },
    ),
  ];
}
