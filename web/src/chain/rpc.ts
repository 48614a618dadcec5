import { ServerError, ask, type Server } from "../../../sdk/site/server";

/** Most calls per request that the server accepts. */
const BATCH = 50;
/** A holder of many positions reads more than the server allows at once: such a request waits, and is repeated. */
const LIMITED = { waitMs: 3_000, attempts: 40 } as const;

/** Makes a JSON-RPC call. Throws ServerError, or RpcError with the endpoint's error. */
export type Rpc = <Result = string>(method: string, ...params: readonly unknown[]) => Promise<Result>;

export class RpcError extends Error {
  constructor(
    message: string,
    readonly data: unknown,
  ) {
    super(message);
  }
}

interface Answer {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: { readonly message: string; readonly data?: unknown };
}

/** Returns the client of a chain behind the pages' server. Calls of the same moment share a request. */
export function batchingRpc(server: Server, path: string): Rpc {
  let open: { readonly calls: object[]; readonly answers: Promise<readonly Answer[]> } | undefined;
  const send = async (calls: readonly object[]): Promise<readonly Answer[]> => {
    await new Promise((resolve) => setTimeout(resolve));
    if (open?.calls === calls) open = undefined;
    for (let attempt = 1; ; attempt++) {
      try {
        const answers = await ask<readonly Answer[]>(server, path, calls);
        return Array.isArray(answers) ? answers : [];
      } catch (error) {
        if ((error as ServerError).code !== "RATE_LIMITED" || attempt === LIMITED.attempts) throw error;
        await new Promise((resolve) => setTimeout(resolve, LIMITED.waitMs));
      }
    }
  };
  return async <Result>(method: string, ...params: readonly unknown[]) => {
    if (open === undefined || open.calls.length === BATCH) {
      const calls: object[] = [];
      open = { calls, answers: send(calls) };
    }
    const id = open.calls.length;
    open.calls.push({ jsonrpc: "2.0", id, method, params });
    const answer = (await open.answers).find((each) => each.id === id);
    if (answer?.error !== undefined) throw new RpcError(answer.error.message, answer.error.data);
    if (answer?.result === undefined) throw new ServerError("CHAIN_SILENT");
    return answer.result as Result;
  };
}
