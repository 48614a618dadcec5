import { RelayerError } from "../../errors";
import type { BlobReader, BlockBody, BodyReader, ServedBlob } from "../../ports";
import type { LogFilter } from "../../../sdk/chain/logs/logFilter";
import { endpointsFailed } from "../endpoints/agreement";
import { emittingBody, wholeBody } from "./blockBody";
import type { EndpointPool } from "../endpoints/endpointPool";
import type { Ask } from "../endpoints/rpc";
import { blobsOf } from "./transactionBlobs";

/**
 * Reads transactions and blobs from one RPC endpoint at a time. Untrusted parties control the size of this data, and
 * callers must verify it.
 */
export class BlockData implements BodyReader, BlobReader {
  constructor(
    private readonly chainId: bigint,
    private readonly pool: EndpointPool,
  ) {}

  async fromBody<Value>(
    number: bigint,
    accept: (body: BlockBody) => Value | undefined,
    signal: AbortSignal,
    emitted?: LogFilter,
  ): Promise<Value> {
    if (emitted !== undefined) {
      const read = (ask: Ask): Promise<BlockBody> => emittingBody(ask, number, emitted);
      // This fails if no endpoint has these logs. In that case, fall back to reading the whole block.
      const found = await this.fromEndpoints(number, read, accept, signal).catch(() => undefined);
      if (found !== undefined) return found;
    }
    return this.fromEndpoints(number, (ask) => wholeBody(ask, number), accept, signal);
  }

  private async fromEndpoints<Value>(
    number: bigint,
    read: (ask: Ask) => Promise<BlockBody>,
    accept: (body: BlockBody) => Value | undefined,
    signal: AbortSignal,
  ): Promise<Value> {
    try {
      return await this.pool.first(async (endpoint, abort) => {
        const body = await read((method, params) => endpoint.ask(method, params, abort));
        const found = body.number === number ? accept(body) : undefined;
        if (found !== undefined) return found;
        throw new RelayerError(
          "DATA_UNAVAILABLE",
          `the endpoint's response for block ${number} does not contain the expected data`,
          {
            retriable: true,
            context: { number },
          },
        );
      }, signal);
    } catch (error) {
      throw endpointsFailed(
        error,
        this.chainId,
        "ENDPOINT_UNAVAILABLE",
        `Could not fetch the body of block ${number}`,
        ["DATA_UNAVAILABLE"],
      );
    }
  }

  async fromBlobs<Value>(
    transaction: string,
    accept: (blobs: readonly ServedBlob[]) => Promise<Value | undefined>,
    signal: AbortSignal,
  ): Promise<Value> {
    try {
      return await this.pool.first(
        async (endpoint, abort) => {
          const blobs = await blobsOf((method, params) => endpoint.ask(method, params, abort), transaction);
          const found = blobs && (await accept(blobs));
          if (found !== undefined) return found;
          const reason = blobs === undefined ? "are no longer available" : "do not match their hashes";
          throw new RelayerError("DATA_UNAVAILABLE", `the blobs of ${transaction} ${reason}`, { retriable: true });
        },
        signal,
        0,
        true,
      );
    } catch (error) {
      throw endpointsFailed(error, this.chainId, "DATA_UNAVAILABLE", `Could not fetch the blobs of ${transaction}`);
    }
  }
}
