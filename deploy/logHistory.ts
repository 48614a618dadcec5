import type { JsonRpcApiProvider, Provider } from "ethers";
import { RpcError, type Ask } from "../runtime/chain/endpoints/rpc";
import { LogHistory } from "../runtime/chain/logs/logHistory";
import type { ScanCache } from "../runtime/chain/logs/scanCache";
import type { ContractName } from "./contracts";
import type { DeploymentFile } from "./deploymentFile/deploymentFile";
import { isUnanswered } from "../sdk/chain/logs/logRejection";
import { lostEndpoint, nodeErrorOf } from "../sdk/chain/rpcErrors";

/** How far back a command searches if older logs could only add a detail, in seconds. */
export const RECENT_SECONDS = 30n * 86_400n;

/** Connects the runtime's log reader to the JSON-RPC provider of a task or a deployment. */
export function logHistoryOf(provider: Provider, cache?: ScanCache): LogHistory {
  const ask: Ask = (method, params) =>
    (provider as JsonRpcApiProvider).send(method, [...params]).catch((error: unknown) => {
      const isLost = method === "eth_getLogs" ? isUnanswered(error) : lostEndpoint(error) !== undefined;
      if (isLost) throw error;
      const { code = 0, message } = nodeErrorOf(error);
      throw new RpcError("the RPC endpoint", method, code, message, undefined);
    });
  return new LogHistory(ask, { cache });
}

/** Returns the block in which a contract was deployed. It has no earlier logs. */
export const firstBlockOf = ({ contracts }: DeploymentFile, name: ContractName): bigint =>
  BigInt(contracts[name]?.block ?? 0);
