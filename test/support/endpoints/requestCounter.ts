import { setImmediate as nextTurn } from "node:timers/promises";
import { RpcClient } from "../../../runtime/chain/endpoints/rpc";

/** The number of turns of the event loop without an open request after which every loop is waiting. */
const QUIET_TURNS = 8;
const { request } = RpcClient.prototype;

/** Answers a request to the endpoint with this URL. */
type Node = (url: string, method: string, params: readonly unknown[]) => Promise<unknown>;

/**
 * Counts the requests of every `RpcClient` in this process until `stop`, and passes them straight to a node. A test that
 * stops its clock while requests are open gets counts that do not depend on the machine's speed.
 */
export class RequestCounter {
  requests = 0;
  private readonly open = new Set<Promise<unknown>>();

  constructor(node: Node) {
    const counted = (client: RpcClient, given: Parameters<typeof request>): Promise<unknown> => {
      const [method, params] = given;
      // An error takes the way through HTTP, so that the client decodes it.
      const response = node(client.name, method, params).catch(() => request.apply(client, given));
      this.requests += 1;
      this.open.add(response);
      return response.finally(() => this.open.delete(response));
    };
    RpcClient.prototype.request = function (...given) {
      return counted(this, given);
    };
  }

  /** Resolves when no request is open, and none follows. */
  async untilQuiet(): Promise<void> {
    for (let quiet = 0; quiet < QUIET_TURNS; quiet = this.open.size === 0 ? quiet + 1 : 0) {
      await Promise.allSettled(this.open);
      await nextTurn();
    }
  }

  stop(): void {
    RpcClient.prototype.request = request;
  }
}
