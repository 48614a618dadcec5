import { ServerError, ask, type Server } from "../../../sdk/site/server";
import { sleep } from "../../../sdk/sleep";

/** Maximum number of calls that the server accepts in one batch request. */
const BATCH = 50;
/**
 * Retry policy for rate-limited requests. An account with many positions needs more calls than the server allows at
 * once.
 */
const LIMITED = { waitMs: 3_000, attempts: 40 } as const;

/**
 * Makes a JSON-RPC call.
 * @throws ServerError if the request fails, or RpcError if the RPC endpoint returns an error.
 */
export type Rpc = <Result = string>(method: string, ...params: readonly unknown[]) => Promise<Result>;

export class RpcError extends Error {
  constructor(
    message: string,
    readonly data: unknown,
  ) {
    super(message);
  }
}

interface RpcResponse {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: { readonly message: string; readonly data?: unknown };
}

/**
 * Returns a JSON-RPC client for a chain that the web server proxies. Calls made in the same tick are batched into one
 * request.
 */
export function batchingRpc(server: Server, path: string): Rpc {
  let open: { readonly calls: object[]; readonly responses: Promise<readonly RpcResponse[]> } | undefined;
  const send = async (calls: readonly object[]): Promise<readonly RpcResponse[]> => {
    await sleep(0);
    if (open?.calls === calls) open = undefined;
    for (let attempt = 1; ; attempt++) {
      try {
        const responses = await ask<readonly RpcResponse[]>(server, path, calls);
        return Array.isArray(responses) ? responses : [];
      } catch (error) {
        if ((error as ServerError).code !== "RATE_LIMITED" || attempt === LIMITED.attempts) throw error;
        await sleep(LIMITED.waitMs);
      }
    }
  };
  return async <Result>(method: string, ...params: readonly unknown[]) => {
    if (open === undefined || open.calls.length === BATCH) {
      const calls: object[] = [];
      open = { calls, responses: send(calls) };
    }
    const id = open.calls.length;
    open.calls.push({ jsonrpc: "2.0", id, method, params });
    const response = (await open.responses).find((each) => each.id === id);
    if (response?.error !== undefined) throw new RpcError(response.error.message, response.error.data);
    if (response?.result === undefined) throw new ServerError("RPC_UNAVAILABLE");
    return response.result as Result;
  };
}
