import { toBeHex, toQuantity } from "ethers";
import { RpcError } from "../../../../runtime/chain/endpoints/rpc";
import type { ChainLog } from "../../../../runtime/ports";

export const ADDRESSES = Array.from({ length: 47 }, (_, at) => toBeHex(at + 1, 20));
export const TOPICS = Array.from({ length: 13 }, (_, at) => toBeHex(at + 1, 32));
export const FILTER = { address: ADDRESSES, topics: [TOPICS] };

/** What an endpoint limits. `rate` rejects every nth request, and `history` is the oldest block that has logs. */
export type Limits = Partial<Record<"blocks" | "results" | "addresses" | "topics" | "rate" | "history", number>>;

interface Filter {
  readonly address?: string | readonly string[];
  readonly topics?: readonly (string | readonly string[])[];
  readonly fromBlock: string;
  readonly toBlock: string;
}

/** A simulated endpoint whose chain has one block per second, and one log in every `every` blocks. */
export class LimitedChain {
  /** Number of `eth_getLogs` requests. */
  requests = 0;
  /** Changing it changes the hash of every block. */
  fork = 0;
  /** The error for a request that exceeds a limit. If it is undefined, the excess logs are left out silently. */
  error: { readonly code: number; readonly message: string } | undefined = { code: 7, message: "nein" };

  constructor(
    readonly head: number,
    private readonly every: number,
    public limits: Limits = {},
  ) {}

  logs(from: number, to: number): ChainLog[] {
    const logs: ChainLog[] = [];
    for (let at = Math.ceil(from / this.every); at * this.every <= to; at++) {
      const hash = `0x${at.toString(16).padStart(64, "0")}`;
      const address = ADDRESSES[at % ADDRESSES.length]!;
      const topics = [TOPICS[at % TOPICS.length]!];
      const blockNumber = BigInt(at * this.every);
      logs.push({ address, topics, data: "0x", blockNumber, blockHash: hash, transactionHash: hash, logIndex: 0 });
    }
    return logs;
  }

  readonly ask = async (method: string, [first]: readonly unknown[]): Promise<unknown> => {
    if (method === "eth_chainId") return "0x38";
    if (method === "eth_blockNumber") return toQuantity(this.head);
    if (method === "eth_getBlockByNumber") {
      return {
        hash: `${this.fork} ${String(first)}`,
        timestamp: first,
        logsBloom: Number(first) % this.every === 0 ? "0x01" : "0x00",
      };
    }
    if (method !== "eth_getLogs") throw new RpcError("chain", method, -32_601, "no such method", undefined);
    return this.getLogs(first as Filter).map((log) => ({
      ...log,
      blockNumber: toQuantity(log.blockNumber),
      logIndex: "0x0",
    }));
  };

  private getLogs({ address, topics: [topic] = [], fromBlock, toBlock }: Filter): readonly ChainLog[] {
    const { blocks = Infinity, results = Infinity, addresses = Infinity, topics = Infinity } = this.limits;
    const { rate = Infinity, history = 0 } = this.limits;
    const from = Number(fromBlock);
    const to = toBlock === "latest" ? this.head : Number(toBlock);
    const emitters = [address ?? []].flat();
    const events = [topic ?? []].flat();
    const rejectIf = (isExceeded: boolean): void => {
      if (isExceeded && this.error) {
        throw new RpcError("chain", "eth_getLogs", this.error.code, this.error.message, undefined);
      }
    };
    rejectIf(++this.requests % rate === 0 || from < history);
    rejectIf(to - from >= blocks || emitters.length > addresses || events.length > topics);
    const logs = this.logs(Math.max(from, history), to).filter(
      (log) => (!address || emitters.includes(log.address)) && (!topic || events.includes(log.topics[0]!)),
    );
    rejectIf(logs.length > results);
    return logs.slice(0, results);
  }
}
