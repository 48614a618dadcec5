import { BSC_TESTNET_RULES, BscEndpoint } from "./endpoint";
import { startAnvil, type LocalNode } from "../nodes/nodes";

/** A local chain with the id and gas rules of BSC's testnet. */
export interface BscNode {
  /** The public RPC endpoint, which behaves like BSC's. */
  readonly endpoint: BscEndpoint;
  /** The development node behind the public endpoint. */
  readonly node: LocalNode;
  stop(): Promise<void>;
}

export interface BscNodeOptions {
  /** Seconds between blocks. */
  readonly blockTime: number;
  /** The port of the public endpoint. Defaults to any free port. */
  readonly port?: number;
  readonly chainId?: number;
}

const TESTNET = 97;

export async function startBscNode({ blockTime, port, chainId = TESTNET }: BscNodeOptions): Promise<BscNode> {
  const { minPrice, retainedStates } = BSC_TESTNET_RULES;
  const args = ["--base-fee", "0", "--gas-price", `${minPrice}`, "--enable-tx-gas-limit"];
  const node = await startAnvil({ chainId, hardfork: "osaka", blockTime, slotsInAnEpoch: 1, retainedStates, args });
  const endpoint = await BscEndpoint.before(node.url, BSC_TESTNET_RULES, port).catch(async (error: unknown) => {
    await node.stop();
    throw error;
  });
  return {
    endpoint,
    node,
    async stop() {
      await Promise.all([endpoint.stop(), node.stop()]);
    },
  };
}
