import { ServerError, ask, type Server } from "./server";

/** Makes a JSON-RPC call to layer 1. Throws ServerError. */
export async function askLayer1<Result = string>(
  server: Server,
  method: string,
  params: readonly unknown[],
): Promise<Result> {
  const { result } = await ask<{ readonly result?: Result }>(server, "/rpc", { jsonrpc: "2.0", id: 1, method, params });
  if (result == null) throw new ServerError("RPC_UNAVAILABLE");
  return result;
}

/** Returns the Unix second that is `seconds` ahead on layer 1. The sequencer's clock must not decide when a signature ends. */
export async function after(server: Server, seconds: number): Promise<bigint> {
  const { timestamp } = await askLayer1<{ readonly timestamp: string }>(server, "eth_getBlockByNumber", [
    "latest",
    false,
  ]);
  return BigInt(timestamp) + BigInt(seconds);
}
