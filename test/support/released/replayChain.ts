import { LOCAL } from "../../../devnet/differences";
import { connectHome, connectNode, type ChainNode } from "../../../devnet/localChains";
import { startHardhatNode, type LocalNode } from "../../../devnet/nodes/nodes";
import type { RecordedBlock, RecordedChain, RecordedChains } from "../../../tools/fixture/fixtureFormat";

const PROGRAM = "hardhat node";

async function mineAgain(node: LocalNode, blocks: readonly RecordedBlock[]): Promise<void> {
  for (const { timestamp, transactions } of blocks) {
    for (const transaction of transactions) await node.rpc("eth_sendRawTransaction", [transaction]);
    await node.rpc("evm_mine", [timestamp]);
  }
}

/** Starts a node that has a fixture's blocks, and mines no further ones. Throws unless it reaches the same block hash. */
export async function replayChain(name: keyof RecordedChains, recorded: RecordedChain): Promise<ChainNode> {
  const [genesis, ...blocks] = recorded.blocks;
  let node = await startHardhatNode({
    chainId: recorded.chainId,
    blockTime: LOCAL.chains.blockSeconds,
    ...(name === "home" && { baseFee: 0 }),
    network: {
      initialDate: new Date(1_000 * (genesis?.timestamp ?? 0)).toISOString(),
      mining: { auto: false, interval: 0, mempool: { order: "fifo" } },
    },
  });
  try {
    await mineAgain(node, blocks);
    const chain = name === "home" ? await connectHome(PROGRAM, node) : connectNode(name, PROGRAM, node);
    node = chain.node;
    const { hash } = await node.rpc<{ readonly hash: string }>("eth_getBlockByNumber", ["latest", false]);
    if (hash === recorded.head) return chain;
    throw new Error(
      `The replayed ${name} chain ends in block ${hash} instead of ${recorded.head}. Hardhat, the node's settings or ` +
        "devnet/bsc builds blocks differently than the release did. Keep the earlier behavior available for replays.",
    );
  } catch (error) {
    await node.stop();
    throw error;
  }
}

/** Lets a replayed chain continue from the time that `Date` reports. */
export async function resumeChain({ node, provider }: ChainNode): Promise<void> {
  provider.minesAtOnce = false;
  await node.rpc("evm_mine", [Math.ceil(Date.now() / 1_000)]);
  await node.rpc("evm_setIntervalMining", [1_000 * LOCAL.chains.blockSeconds]);
}
