import { setTimeout as delay } from "node:timers/promises";
import { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import type { EthereumProvider, HardhatRuntimeEnvironment } from "hardhat/types";
import { classifyRejection } from "../protocol/broadcastError";
import { isRejectedCall, lostEndpoint, nodeErrorOf } from "../sdk/chain/rpcErrors";
import type { CommandRecord } from "../sdk/records/commandRecord";
import type { TaskRun } from "./taskRun";
import { toQuantity } from "ethers";
import { latestBlock } from "../sdk/chain/freshReads";
import { requireAllowedRequest } from "./dryRun/readOnlyRequests";

/** The reads that every node serves. A search of the logs has its own way to handle errors. */
const REPEATED = /^eth_(call|estimateGas|blockNumber|chainId|gasPrice|get(Balance|BlockBy|Code|StorageAt|Transaction))/;
/** The reads of state, whose last parameter is a block. */
const OF_STATE = /^eth_(call|getBalance|getCode|getStorageAt|getTransactionCount)$/;
/** The pauses between the attempts of a read, in milliseconds. */
const PAUSES_MS = [50, 200, 750, 2_000];

/**
 * Returns the provider through which a task reads. Its responses go into the command's record, and come from there while
 * an earlier run is replayed. It also notes the contracts that the run calls, and repeats a read for a few seconds if the
 * endpoint is unavailable. Once the run has paid, it does so after any error that is not the call's own. On a live
 * network, it then also names the block to read, so that a lagging node fails instead of hiding the payment.
 */
export function taskProvider(
  hre: HardhatRuntimeEnvironment,
  run: TaskRun,
  record: CommandRecord,
  live: boolean,
): HardhatEthersProvider {
  const mayPass = (method: string, error: unknown): boolean => {
    if (isRejectedCall(error) || method === "eth_getLogs") return false;
    const isUnavailable = lostEndpoint(error) !== undefined || classifyRejection(nodeErrorOf(error)) === "busy";
    return isUnavailable || (record.lastBlock > 0 && REPEATED.test(method));
  };
  const ask = async (method: string, params: unknown[]): Promise<unknown> => {
    const { provider } = hre.ethers;
    const mayLag = live && record.lastBlock > 0 && OF_STATE.test(method) && params.at(-1) === "latest";
    if (!mayLag) return provider.send(method, params);
    const block = Math.max(await latestBlock(provider), record.lastBlock);
    return provider.send(method, params.with(-1, toQuantity(block)));
  };
  const read = async (method: string, params: unknown[]): Promise<unknown> => {
    for (const pauseMs of PAUSES_MS) {
      try {
        return await ask(method, params);
      } catch (error) {
        if (!mayPass(method, error)) throw error;
        await delay(pauseMs);
      }
    }
    return ask(method, params);
  };
  const send = async (method: string, params: unknown[] = []): Promise<unknown> => {
    requireAllowedRequest(method);
    const to = method === "eth_call" ? (params[0] as { readonly to?: string }).to : undefined;
    if (to !== undefined) run.used.add(to.toLowerCase());
    return record.remember(JSON.stringify([method, params]), () => read(method, params));
  };
  return new HardhatEthersProvider({ send } as EthereumProvider, hre.network.name);
}
