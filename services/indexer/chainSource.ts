import type { AbiTypes, ContractAbi, Views } from "../../protocol/contractAbi";
import { linkAbort } from "../../runtime/async/abort";
import { RelayerError } from "../../runtime/errors";
import type { ChainLog, LogFilter, LogPage, VerifiedBlock } from "../../runtime/ports";
import { decodeCallResult } from "../../runtime/chain/callResult";
import { EndpointPool } from "../../runtime/chain/endpoints/endpointPool";
import { EndpointQuorum } from "../../runtime/chain/endpointQuorum";
import type { PollingOptions } from "../../runtime/chain/finality/headReader";
import type { IndexerChainConfig } from "./indexerConfig";

/** Largest answer of a single endpoint. */
const MAX_RESPONSE_BYTES = 2 * 1024 * 1024;

export const logsUpTo = (logs: readonly ChainLog[], to: bigint): ChainLog[] =>
  logs.filter(({ blockNumber }) => blockNumber <= to);

/** One chain as the index reads it. All that is stored comes from a quorum of its endpoints. */
export class ChainSource {
  readonly reader: EndpointQuorum;
  /** Contracts whose logs are news; tokens are added as they are found. */
  watched: readonly string[];
  /** A pool of its own: strangers' requests must not pause the endpoints of the quorum. */
  private readonly pool: EndpointPool;

  constructor(
    readonly config: IndexerChainConfig,
    polling: Pick<PollingOptions, "pollMs" | "clock">,
  ) {
    const options = { ...config, chainId: BigInt(config.chainId), timeoutMs: config.requestTimeoutMs };
    this.watched = Object.values(config.contracts).map(({ address }) => address);
    this.reader = new EndpointQuorum({ ...options, polling: { ...polling, contracts: () => this.watched } });
    this.pool = new EndpointPool(options);
  }

  get gateway(): string {
    return this.config.contracts.Gateway.address;
  }

  /** Returns the unverified answer of any one endpoint. */
  ask(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    return this.pool.first((endpoint, abort) => endpoint.ask(method, params, abort, MAX_RESPONSE_BYTES), signal);
  }

  /** Returns a function that calls a contract's views at a final block. */
  views<Abi extends AbiTypes>(
    abi: ContractAbi<Abi>,
    address: string,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Views<Abi> {
    return async (name, ...args) =>
      decodeCallResult(abi, name, await this.reader.callAt(address, abi.encodeFunctionData(name, args), block, signal));
  }

  /** Reads the logs of contracts in final blocks from `from` on, as far as a quorum of operators answers alike. */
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
      if (agreed === undefined) throw new Error(`too few other endpoints confirm the logs from endpoint ${index + 1}`);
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

/** True if `longer` has exactly the logs of `page` in that page's blocks. */
function continues(longer: LogPage, page: LogPage): boolean {
  const textOf = (logs: readonly ChainLog[]): string => logs.map((log) => Object.values(log).join(" ")).join("\n");
  return longer.to >= page.to && textOf(logsUpTo(longer.logs, page.to)) === textOf(page.logs);
}
