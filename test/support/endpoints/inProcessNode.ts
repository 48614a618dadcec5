import { config } from "hardhat";
import { createProvider } from "hardhat/internal/core/providers/construction";
import type { EthereumProvider, HardhatNetworkConfig } from "hardhat/types";
import type { HardhatNodeOptions, LocalNode } from "../../../devnet/nodes/nodes";
import { accountOf } from "../localAccounts";
import { listenForRpc, type RpcServer } from "./loopback";

/** The first two development accounts. Hardhat would take half a second to derive all twenty for each chain. */
const ACCOUNTS = [0, 1].map((index) => ({ privateKey: accountOf(index).privateKey, balance: `${10n ** 22n}` }));

/**
 * Creates an empty chain in this process, with the test chain's settings apart from `overrides`. The chain gets no
 * artifacts, because parsing them takes seconds. Its errors therefore carry the revert data, but no Solidity stack trace.
 */
export function createChain(overrides: Partial<HardhatNetworkConfig>): Promise<EthereumProvider> {
  const hardhat = { ...config.networks.hardhat, ...overrides };
  return createProvider({ ...config, networks: { ...config.networks, hardhat } }, "hardhat");
}

/** A node that has no process of its own. */
export type InProcessNode = Omit<LocalNode, "pid"> & RpcServer;

/**
 * Starts a new Hardhat chain with an HTTP endpoint, inside the test's process. It behaves like
 * `startHardhatNode` with two accounts, but saves the second that a new process needs to load Hardhat.
 */
export async function startInProcessNode(
  options: Pick<HardhatNodeOptions, "chainId" | "hardfork" | "baseFee">,
): Promise<InProcessNode> {
  const { chainId, hardfork = "prague", baseFee } = options;
  const provider = await createChain({
    accounts: ACCOUNTS,
    chainId,
    hardfork,
    ...(baseFee !== undefined && { initialBaseFeePerGas: baseFee }),
    initialDate: new Date().toISOString(),
    allowBlocksWithSameTimestamp: true,
    throwOnTransactionFailures: false,
  });
  const rpc: InProcessNode["rpc"] = (method, params = []) => provider.send(method, [...params]);
  const server = await listenForRpc(({ method, params }) => rpc(method, params));
  return { ...server, port: Number(new URL(server.url).port), chainId, rpc };
}
