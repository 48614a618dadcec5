import { text } from "node:stream/consumers";
import { NodeClient } from "../../../devnet/bsc/nodeClient";
import type { ChainNode } from "../../../devnet/localChains";
import { serveOnLoopback } from "./loopbackServer";
import { requestKind, type Names, type RpcCall } from "./requestKind";

const PROVIDERS = 2;

export interface CountedRequest {
  readonly process: string;
  /** The chain, the method, and what the call reads. */
  readonly kind: string;
}

/** Gives processes RPC URLs, and records every call to them. Each call in a batch counts, as providers bill it. */
export class RequestMeter {
  readonly requests: CountedRequest[] = [];
  private readonly stops: (() => void)[] = [];

  constructor(private readonly names: Names) {}

  /** Returns the URLs of two providers of a chain, for one process. */
  urlsFor(process: string, chain: ChainNode): Promise<readonly string[]> {
    return Promise.all(Array.from({ length: PROVIDERS }, () => this.startProxy(process, chain)));
  }

  stop(): void {
    for (const stop of this.stops.splice(0)) stop();
  }

  private async startProxy(process: string, chain: ChainNode): Promise<string> {
    const node = new NodeClient(chain.node.url);
    const server = await serveOnLoopback(async (request) => {
      const body = await text(request);
      const calls = [JSON.parse(body) as RpcCall | RpcCall[]].flat();
      for (const call of calls) this.requests.push({ process, kind: `${chain.name} ${requestKind(call, this.names)}` });
      return { status: 200, body: await node.post(body) };
    });
    this.stops.push(() => {
      server.stop();
      node.close();
    });
    return server.url;
  }
}
