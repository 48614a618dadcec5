import { Agent, request } from "node:http";
import { text } from "node:stream/consumers";

interface RpcResponse {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

export type Question = readonly [method: string, params: readonly unknown[]];

/**
 * The maximum number of connections per client. Further requests are queued, so that they do not pile up on a node that
 * is briefly slow.
 */
const MAX_CONNECTIONS = 16;

/** JSON-RPC client of one node with persistent connections. */
export class NodeClient {
  private readonly agent = new Agent({ keepAlive: true, maxSockets: MAX_CONNECTIONS });

  constructor(private readonly url: string) {}

  /** Sends a serialized request and returns the response body. `signal` cancels the request while it is queued. */
  post(body: string, signal?: AbortSignal): Promise<string> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const headers = { "content-type": "application/json", "content-length": Buffer.byteLength(body) };
      const sent = request(this.url, { method: "POST", agent: this.agent, headers }, (response) => {
        resolve(text(response));
      });
      // Cancelling a request that was sent would close its connection, and a busy server accepts new ones slowly.
      const cancel = (): void => void sent.destroy(new Error("the request was cancelled"));
      signal?.addEventListener("abort", cancel, { once: true });
      sent.once("socket", () => signal?.removeEventListener("abort", cancel));
      sent.on("error", reject);
      sent.end(body);
    });
  }

  /** Returns the result of one JSON-RPC call. Throws if the node responds with an error. */
  async ask<Result>(method: string, params: readonly unknown[]): Promise<Result> {
    const { result, error } = JSON.parse(await this.post(JSON.stringify(callOf([method, params], 0)))) as RpcResponse;
    if (error !== undefined) throw new Error(`${method}: ${error.message}`);
    return result as Result;
  }

  /** Sends several calls as one batch request and returns their results. The result of a failed call is undefined. */
  async askAll(questions: readonly Question[]): Promise<readonly unknown[]> {
    const responses = JSON.parse(await this.post(JSON.stringify(questions.map(callOf)))) as readonly RpcResponse[];
    const results = new Map(responses.map(({ id, result }) => [id, result]));
    return questions.map((_, id) => results.get(id));
  }

  close(): void {
    this.agent.destroy();
  }
}

function callOf([method, params]: Question, id: number): object {
  return { jsonrpc: "2.0", id, method, params };
}
