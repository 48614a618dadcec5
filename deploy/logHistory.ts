import type { JsonRpcApiProvider, Provider } from "ethers";
import { RpcError } from "../runtime/chain/endpoints/rpc";
import { LogHistory } from "../runtime/chain/logs/logHistory";
import type { ContractName } from "./contracts";
import type { DeploymentFile } from "./deploymentFile/deploymentFile";
import { lostEndpoint, nodeErrorOf } from "../sdk/chain/rpcErrors";

/** How far back a command searches if older logs could only add a detail, in seconds. */
export const RECENT_SECONDS = 30n * 86_400n;

/** Connects the runtime's log reader to the JSON-RPC provider of a task or a deployment. */
export function logHistoryOf(provider: Provider): LogHistory {
  return new LogHistory((method, params) =>
    (provider as JsonRpcApiProvider).send(method, [...params]).catch((error: unknown) => {
      // A timeout or a proxy's error page may mean that the request for logs is too large, so it counts as a rejection.
      const lost = lostEndpoint(error);
      if (lost !== undefined && !(method === "eth_getLogs" && /time.?out|^HH110/i.test(lost))) throw error;
      const { code = 0, message } = nodeErrorOf(error);
      throw new RpcError("the RPC endpoint", method, code, message, undefined);
    }),
  );
}

/** Returns the block in which a contract was deployed. It has no earlier logs. */
export const firstBlockOf = ({ contracts }: DeploymentFile, name: ContractName): bigint =>
  BigInt(contracts[name]?.block ?? 0);
