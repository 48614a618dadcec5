import * as z from "zod";
import type { Fork } from "../../protocol/bsc/forks";
import type { Clock } from "../ports";
import { RpcClient } from "./endpoints/rpc";

/** The interval at which RPC endpoints are asked for forks. */
export const FORK_WATCH_MS = 600_000;
/** How long a fork counts as recent, in seconds. It exceeds the rollup's challenge window by a day. */
export const RECENT_FORK_SECONDS = 8 * 86_400;

/** The last second that `isoTime` can format, which is the end of the year 9999. */
const MAX_TIME = 253_402_300_799;
/** The activation time is 0 for a fork that has been active since the genesis block. */
const reportedFork = z.object({ activationTime: z.int().nonnegative().max(MAX_TIME) }).nullish();
/** The parts of an `eth_config` response (EIP-7910) that describe the active, the next and the last fork. */
const nodeConfig = z.object({ current: reportedFork, next: reportedFork, last: reportedFork });
type NodeConfig = z.output<typeof nodeConfig>;

export interface ForkedChain {
  readonly endpoints: readonly { readonly url: string }[];
  readonly requestTimeoutMs: number;
  /** The built-in and configured forks, in order of activation. */
  readonly forks: readonly Fork[];
}

/** What a chain's RPC endpoints report about its hard forks. */
export interface ForkReport {
  /** The number of endpoints that have returned a valid `eth_config` response. */
  readonly responses: number;
  /** The activation time of the earliest fork that is neither built in nor configured, in Unix seconds. */
  readonly unknownAt: number | undefined;
}

/**
 * Finds active and upcoming hard forks that this version does not know, with `eth_config` (EIP-7910). A report from one
 * endpoint is enough, because providers update their nodes at different times. The responses never change how blocks
 * are verified.
 */
export class UnknownForks {
  /** The latest response of each endpoint. It outlasts an outage, which must not make a fork disappear. */
  private readonly responses = new Map<string, NodeConfig>();

  constructor(
    private readonly chain: ForkedChain,
    private readonly clock: Pick<Clock, "now">,
  ) {}

  /** Asks all endpoints. It never rejects. */
  async ask(signal: AbortSignal): Promise<ForkReport> {
    const { endpoints, requestTimeoutMs, forks } = this.chain;
    const asking = endpoints.map(async ({ url }) => {
      const response = await new RpcClient(url, requestTimeoutMs).request("eth_config", [], signal);
      this.responses.set(url, nodeConfig.parse(response));
    });
    await Promise.allSettled(asking);
    const reported = [...this.responses.values()].flatMap((response) => this.timesIn(response));
    const unknown = reported.filter((time) => !forks.some((fork) => fork.time === time));
    return { responses: this.responses.size, unknownAt: unknown.length === 0 ? undefined : Math.min(...unknown) };
  }

  /** Returns the activation times in a response. An active fork counts if it is recent, or follows a listed one. */
  private timesIn({ current, next, last }: NodeConfig): readonly number[] {
    const since = Math.min(this.chain.forks[0]?.time ?? Infinity, this.clock.now() / 1_000 - RECENT_FORK_SECONDS);
    const active = current?.activationTime ?? 0;
    const times = [active > since ? active : 0, next?.activationTime ?? 0, last?.activationTime ?? 0];
    return times.filter((time) => time > 0);
  }
}
