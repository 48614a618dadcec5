import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { json } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { toQuantity } from "ethers";
import type { ChainLog } from "../../../runtime/ports";

/** A refusal by HTTP status, by a JSON-RPC error, or by silence. */
export type LogRefusal = { readonly status: number } | { readonly code: number; readonly message: string } | "silence";

/** A request for logs. */
export interface LogQuestion {
  /** Number of the request, from 1. */
  readonly count: number;
  readonly from: bigint;
  readonly to: bigint;
}

export interface LogEndpointOptions {
  readonly chainId: bigint;
  readonly logs: (from: bigint, to: bigint) => Iterable<ChainLog>;
  /** Decides on a refusal; undefined to answer. */
  readonly refusal?: (question: LogQuestion) => LogRefusal | undefined;
}

/** A JSON-RPC endpoint with the logs of a simulated chain of any length. */
export class LogEndpoint {
  readonly questions: LogQuestion[] = [];
  /** Bytes written in answers. */
  written = 0;

  private constructor(
    private readonly server: Server,
    readonly url: string,
    private readonly options: LogEndpointOptions,
  ) {}

  static async start(options: LogEndpointOptions): Promise<LogEndpoint> {
    const server = createServer();
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    const endpoint = new LogEndpoint(server, `http://127.0.0.1:${(server.address() as AddressInfo).port}`, options);
    server.on("request", (request, response) => void endpoint.handle(request, response));
    return endpoint;
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    this.server.close();
    await once(this.server, "close");
  }

  private async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { id, method, params } = (await json(request)) as {
      readonly id: number;
      readonly method: string;
      readonly params: readonly [{ readonly fromBlock: string; readonly toBlock: string }];
    };
    if (method === "eth_chainId") {
      response.end(JSON.stringify({ jsonrpc: "2.0", id, result: toQuantity(this.options.chainId) }));
      return;
    }
    const [from, to] = [BigInt(params[0].fromBlock), BigInt(params[0].toBlock)];
    const question = { count: this.questions.length + 1, from, to };
    this.questions.push(question);
    const refusal = this.options.refusal?.(question);
    if (refusal === "silence") return;
    if (refusal !== undefined && "status" in refusal) {
      response.writeHead(refusal.status, { "content-type": "text/html" }).end("<html>no</html>");
      return;
    }
    if (refusal !== undefined) {
      response.end(JSON.stringify({ jsonrpc: "2.0", id, error: refusal }));
      return;
    }
    // If the client stops reading, the rest is not written.
    await pipeline(Readable.from(this.text(id, from, to)), response).catch(() => response.destroy());
  }

  private *text(id: number, from: bigint, to: bigint): Generator<string> {
    yield `{"jsonrpc":"2.0","id":${id},"result":[`;
    let separator = "";
    for (const { blockNumber, logIndex, ...rest } of this.options.logs(from, to)) {
      const log = { ...rest, blockNumber: toQuantity(blockNumber), logIndex: toQuantity(logIndex) };
      const text = separator + JSON.stringify(log);
      this.written += text.length;
      yield text;
      separator = ",";
    }
    yield "]}";
  }
}
