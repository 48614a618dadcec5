import type { IncomingMessage, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { json } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { toQuantity } from "ethers";
import type { ChainLog } from "../../../runtime/ports";
import { listen } from "./loopback";

/** A refusal by HTTP status, by a JSON-RPC error, or by silence. */
export type LogRejection =
  | { readonly status: number }
  | { readonly code: number; readonly message: string }
  | "silence";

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
  readonly rejection?: (question: LogQuestion) => LogRejection | undefined;
}

/** A JSON-RPC endpoint with the logs of a simulated chain of any length. */
export class LogEndpoint {
  readonly questions: LogQuestion[] = [];
  /** Bytes written in answers. */
  written = 0;

  private constructor(
    readonly url: string,
    readonly stop: () => Promise<void>,
    private readonly options: LogEndpointOptions,
  ) {}

  static async start(options: LogEndpointOptions): Promise<LogEndpoint> {
    const { url, stop } = await listen((request, response) => void endpoint.handle(request, response));
    const endpoint: LogEndpoint = new LogEndpoint(url, stop, options);
    return endpoint;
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
    const from = BigInt(params[0].fromBlock);
    const to = BigInt(params[0].toBlock);
    const question = { count: this.questions.length + 1, from, to };
    this.questions.push(question);
    const rejection = this.options.rejection?.(question);
    if (rejection === "silence") return;
    if (rejection !== undefined && "status" in rejection) {
      response.writeHead(rejection.status, { "content-type": "text/html" }).end("<html>no</html>");
      return;
    }
    if (rejection !== undefined) {
      response.end(JSON.stringify({ jsonrpc: "2.0", id, error: rejection }));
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
