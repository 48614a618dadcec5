import type { AbiTypes, ContractAbi, Views } from "../../protocol/contractAbi";
import { linkAbort } from "../../runtime/async/abort";
import { RelayerError } from "../../runtime/errors";
import type { ChainLog, LogPage, VerifiedBlock } from "../../runtime/ports";
import type { LogFilter } from "../../sdk/chain/logs/logFilter";
import { decodeCallResult } from "../../runtime/chain/callResult";
import { EndpointPool, type EndpointScreen } from "../../runtime/chain/endpoints/endpointPool";
import { EndpointQuorum } from "../../runtime/chain/endpointQuorum";
import type { PollingOptions } from "../../runtime/chain/facts/headReader";
import { LogReader } from "../../runtime/chain/logs/logReader";
import type { IndexerChainConfig } from "./indexerConfig";

/** Maximum size of a response from a single RPC endpoint. */
const MAX_RESPONSE_BYTES = 2 * 1024 * 1024;

export const logsUpTo = (logs: readonly ChainLog[], to: bigint): ChainLog[] =>
  logs.filter(({ blockNumber }) => blockNumber <= to);

/**
 * The indexer's read access to one chain. Chain data that is stored comes from a quorum of the chain's RPC endpoints.
 */
export class ChainSource {
  readonly reader: EndpointQuorum;
  /** Contracts that the reader polls for new logs. Tokens are added as they are discovered. */
  watched: readonly string[];
  /** A separate endpoint pool for unverified requests, so that their failures cannot pause the quorum's endpoints. */
  private readonly pool: EndpointPool;
  private readonly unverified: LogReader;

  constructor(
    readonly config: IndexerChainConfig,
    polling: Pick<PollingOptions, "pollMs" | "clock">,
    screen?: EndpointScreen,
  ) {
    const options = { ...config, chainId: BigInt(config.chainId), timeoutMs: config.requestTimeoutMs, screen };
    this.watched = Object.values(config.contracts).map(({ address }) => address);
    const facts: PollingOptions["facts"] = () => [{ name: "index", addresses: this.watched, needsFinality: true }];
    this.reader = new EndpointQuorum({ ...options, polling: { ...polling, facts } });
    this.pool = new EndpointPool(options);
    this.unverified = new LogReader(this.pool, config.logRange);
  }

  get gateway(): string {
    return this.config.contracts.Gateway.address;
  }

  /** Sends a JSON-RPC request to any one endpoint, and returns its unverified result. */
  ask(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    return this.pool.first((endpoint, abort) => endpoint.ask(method, params, abort, MAX_RESPONSE_BYTES), signal);
  }

  /** Returns the unverified logs from block `from` to the latest block, according to any one endpoint. */
  latestLogs(filter: LogFilter, from: bigint, signal: AbortSignal): Promise<readonly ChainLog[]> {
    return this.unverified.latest(filter, from, MAX_RESPONSE_BYTES, signal);
  }

  /** Returns a function that calls a contract's view functions at a finalized block. */
  views<Abi extends AbiTypes>(
    abi: ContractAbi<Abi>,
    address: string,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Views<Abi> {
    return async (name, ...args) =>
      decodeCallResult(abi, name, await this.reader.callAt(address, abi.encodeFunctionData(name, args), block, signal));
  }

  /**
   * Reads contracts' logs in finalized blocks, starting at `from`. The result ends at a block up to which a quorum of
   * RPC providers returns identical logs, which may be before `to`. Every provider must accept a filter with all of
   * these addresses.
   */
  async logs(
    address: readonly string[],
    from: bigint,
    to: bigint,
    signal: AbortSignal,
    topics: LogFilter["topics"] = [],
  ): Promise<LogPage> {
    const { endpoints, quorum, name } = this.config;
    const { controller, unlink } = linkAbort(signal);
    const responses: { readonly operator: string; readonly page: LogPage }[] = [];
    const isAgreed = (page: LogPage): boolean => {
      const alike = responses.filter((other) => other.page === page || continues(other.page, page));
      return new Set(alike.map(({ operator }) => operator)).size >= quorum;
    };
    const asked = endpoints.map(async ({ operator }, index) => {
      const query = { address, topics, from, to, attempt: endpoints.length + index };
      responses.push({ operator, page: await this.reader.logs(query, controller.signal) });
      const agreed = responses.find(({ page }) => isAgreed(page));
      if (agreed === undefined) {
        throw new Error(
          `too few other endpoints confirm the logs from endpoint ${index + 1}: ${quorum} RPC providers must ` +
            "return matching logs",
        );
      }
      return agreed.page;
    });
    try {
      return await Promise.any(asked);
    } catch (error) {
      const message = `fewer than ${quorum} operators agree on the logs of ${name} from block ${from} on`;
      throw new RelayerError("LOGS_INCOMPLETE", message, {
        retriable: true,
        context: { said: (error as AggregateError).errors.map(String) },
      });
    } finally {
      unlink();
      controller.abort(new Error("cancelled because the other endpoints reached a quorum"));
    }
  }
}

/** Returns true if `longer` covers all blocks of `page` and has exactly the same logs in those blocks. */
function continues(longer: LogPage, page: LogPage): boolean {
  const textOf = (logs: readonly ChainLog[]): string => logs.map((log) => Object.values(log).join(" ")).join("\n");
  return longer.to >= page.to && textOf(logsUpTo(longer.logs, page.to)) === textOf(page.logs);
}
