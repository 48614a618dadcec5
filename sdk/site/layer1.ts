import { ServerError, ask, type Server } from "./server";

/**
 * Makes a JSON-RPC call to layer 1 through the site's `/rpc` route.
 * @throws `ServerError` if the request fails or returns no result.
 */
export async function askLayer1<Result = string>(
  server: Server,
  method: string,
  params: readonly unknown[],
): Promise<Result> {
  const { result } = await ask<{ readonly result?: Result }>(server, "/rpc", { jsonrpc: "2.0", id: 1, method, params });
  if (result == null) throw new ServerError("RPC_UNAVAILABLE");
  return result;
}

/**
 * Returns the timestamp of the latest layer 1 block plus `seconds`, in Unix seconds. Use it for signed deadlines, which
 * must not depend on the sequencer's clock.
 */
export async function after(server: Server, seconds: number): Promise<bigint> {
  const { timestamp } = await askLayer1<{ readonly timestamp: string }>(server, "eth_getBlockByNumber", [
    "latest",
    false,
  ]);
  return BigInt(timestamp) + BigInt(seconds);
}
