import { NonceManager, HDNodeWallet, Mnemonic, Wallet } from "ethers";
import { DEV_MNEMONIC } from "../deploy/parameters/accounts";
import { ensureCreate2Proxy } from "../deploy/transactions/create2";
import { BSC_TESTNET_RULES, BscEndpoint, type EndpointRules } from "./bsc/endpoint";
import { LOCAL } from "./differences";
import { LocalProvider } from "./nodes/localProvider";
import { startAnvil, startHardhatNode, nodeRpc, type LocalNode } from "./nodes/nodes";

export interface VotesReference {
  /** Hash of the trusted epoch header, block 0. */
  readonly trustedBlock: string;
  /** Blocks per epoch; each epoch's header announces the validators. */
  readonly epochLength: number;
}

/** A chain of the local network before its deployment. */
export interface ChainNode {
  readonly name: string;
  readonly program: string;
  readonly node: LocalNode;
  /** Configuration for checking validators' votes; undefined for a chain without votes. */
  readonly votes: VotesReference | undefined;
  readonly provider: LocalProvider;
  /** The proxy that makes the home chain's node behave like BSC. */
  readonly endpoint?: Pick<BscEndpoint, "finalizesAtOnce">;
  /** Returns an account of the node's mnemonic on this chain. */
  readonly account: (index: number) => NonceManager;
}

export interface ChainOptions {
  readonly blockTime: number;
  /**
   * Runs the home chain on anvil instead of Hardhat's node, for tests and benchmarks that need reorgs or blobs. Anvil
   * writes its whole state to disk for every block, so it is not suitable for a long-running network.
   */
  readonly useAnvil?: boolean;
  /**
   * The number of blocks before the home chain's latest one whose state can still be queried. Defaults to 128, as on
   * BSC.
   */
  readonly retainedStates?: number;
  /** The lengths of the home chain's epochs and turns. By default, they are much shorter than on BSC. */
  readonly epochs?: Pick<EndpointRules, "epochLength" | "turnLength">;
  /** A hard fork of the home chain. Default: none. */
  readonly fork?: EndpointRules["fork"];
}

const HOME_RULES: EndpointRules = { ...BSC_TESTNET_RULES, ...LOCAL.chains.epochs, obeys: true };
const HOME_CHAIN_ID = 31_337;
const REMOTE_CHAIN_ID = 31_338;
/** Index of an account of the mnemonic that has no role in the local network. */
const SPARE_ACCOUNT = 9;

/** Starts the home chain behind an endpoint that behaves like BSC's. */
export async function startHome(options: ChainOptions): Promise<ChainNode> {
  const { blockTime, retainedStates = HOME_RULES.retainedStates, fork, epochs, useAnvil = false } = options;
  const common = { chainId: HOME_CHAIN_ID, blockTime };
  const node = await (useAnvil
    ? startAnvil({ ...common, retainedStates, args: ["--accounts", "20", "--base-fee", "0"] })
    : startHardhatNode({ ...common, baseFee: 0 }));
  return createProxy(node)
    .then(() =>
      connectHome(useAnvil ? "anvil" : "hardhat node", node, { ...HOME_RULES, ...epochs, fork, retainedStates }),
    )
    .catch(async (error: unknown) => {
      await node.stop();
      throw error;
    });
}

/** Makes a running node the home chain, by putting the endpoint in front of it. Stopping the result stops both. */
export async function connectHome(program: string, node: LocalNode, rules = HOME_RULES): Promise<ChainNode> {
  const endpoint = await BscEndpoint.before(node.url, rules);
  const shown: LocalNode = {
    ...node,
    url: endpoint.url,
    port: Number(new URL(endpoint.url).port),
    rpc: (method, params) => nodeRpc(endpoint.url, method, params),
    async stop() {
      await endpoint.stop();
      await node.stop();
    },
  };
  const { hash } = await shown.rpc<{ readonly hash: string }>("eth_getBlockByNumber", ["0x0", false]);
  const votes = { trustedBlock: hash, epochLength: rules.epochLength };
  return { ...connectNode("home", program, shown, votes), endpoint };
}

/**
 * Gives a node the CREATE2 proxy that BSC already has. This goes to the node itself, because the proxy's creation
 * transaction has no chain ID and the endpoint rejects such transactions, as BSC does.
 */
async function createProxy(node: LocalNode): Promise<void> {
  const { provider, account } = connectNode("home", "", node);
  await ensureCreate2Proxy(account(SPARE_ACCOUNT), provider, false).finally(() => provider.destroy());
}

export async function startRemote({ blockTime }: ChainOptions, chainId = REMOTE_CHAIN_ID): Promise<ChainNode> {
  return connectNode("remote", "hardhat node", await startHardhatNode({ chainId, blockTime }));
}

export function connectNode(name: string, program: string, node: LocalNode, votes?: VotesReference): ChainNode {
  const provider = new LocalProvider(node);
  const root = HDNodeWallet.fromMnemonic(Mnemonic.fromPhrase(DEV_MNEMONIC), "m/44'/60'/0'/0");
  const accounts = new Map<number, NonceManager>();
  const account = (index: number): NonceManager => {
    const known = accounts.get(index) ?? new NonceManager(new Wallet(root.deriveChild(index).privateKey, provider));
    accounts.set(index, known);
    return known;
  };
  return { name, program, node, votes, provider, account };
}
