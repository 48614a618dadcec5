import { laneSlots } from "../../../protocol/crosschain/laneStorage";
import { isLocalChain } from "../../../protocol/chains";
import type { ChainConfig, RelayerConfig } from "../../config/config";
import { LANE_TOPICS } from "../../cassini/watcher/gatewayLogs";
import { toQuantity } from "../../../runtime/chain/endpoints/quantity";
import { RpcClient } from "../../../runtime/chain/endpoints/rpc";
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

/** Name of an endpoint in findings. */
const subjectOf = (chain: ChainConfig, rpc: RpcClient): string => `${chain.name} ${rpc.name}`;

export function chainIdFinding(chain: ChainConfig, url: string, signal: AbortSignal): Promise<Finding> {
  const rpc = new RpcClient(url, chain.requestTimeoutMs);
  const remedy = `if it answers, correct chains[${chain.name}].rpcUrls or its deployment; if not, it is slow or down: try again, or replace it; checks that need this endpoint follow after that`;
  return find(subjectOf(chain, rpc), "answers with the right chain id", remedy, async () => {
    const chainId = BigInt((await rpc.request("eth_chainId", [], signal)) as string);
    return chainId === chain.chainId ? `chain ${chainId}` : fail(`chain ${chainId}, the record is of ${chain.chainId}`);
  });
}

/** Removes failing endpoints from the configuration, and chains, lanes and rollups that are left without one. */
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
 * Checks that an endpoint supports the calls that a relayer makes; `remote` is a chain that the gateway has a lane to.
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
    find(subject, `knows the ${chain.finality} block`, `use another endpoint, or another finality tag`, async () => {
      const { number } = await blockAt(rpc, chain.finality, signal);
      return `block ${BigInt(number)}`;
    }),
    find(subject, "proves storage", `use an endpoint that serves eth_getProof for ${chain.finality}`, async () => {
      const slots = laneSlots(remote).slice(0, 1);
      const proof = (await rpc.request("eth_getProof", [chain.gateway, slots, chain.finality], signal)) as {
        readonly storageProof?: readonly unknown[];
      } | null;
      return proof?.storageProof?.length === 1 ? "eth_getProof answers" : fail("eth_getProof has no storage proof");
    }),
    find(subject, `serves logs of ${chain.logRange} blocks`, `lower logRange or use another endpoint`, async () => {
      const to = BigInt((await blockAt(rpc, chain.finality, signal)).number);
      const from = to >= BigInt(chain.logRange) ? to - BigInt(chain.logRange) + 1n : 0n;
      const range = {
        address: chain.gateway,
        topics: LANE_TOPICS,
        fromBlock: toQuantity(from),
        toBlock: toQuantity(to),
      };
      const logs = await rpc.request("eth_getLogs", [range], signal);
      return Array.isArray(logs) ? `${logs.length} logs` : fail("eth_getLogs did not answer with a list");
    }),
    find(subject, "agrees with this clock", "synchronize this machine's clock (NTP), or the node", async () => {
      const { timestamp } = await blockAt(rpc, "latest", signal);
      const ahead = Number(BigInt(timestamp)) - Math.floor(Date.now() / 1000);
      // Local chains produce blocks only on demand.
      if (ahead > SKEW_SECONDS || (ahead < -SKEW_SECONDS && !isLocalChain(chain.chainId))) {
        fail(`the latest block is ${Math.abs(ahead)} s ${ahead > 0 ? "ahead of" : "behind"} this clock`);
      }
      return `latest block ${Math.abs(ahead)} s ${ahead > 0 ? "ahead" : "ago"}`;
    }),
  ];
}
