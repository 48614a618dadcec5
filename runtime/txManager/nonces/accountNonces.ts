import { orAborted } from "../../async/abort";
import type { EndpointPool } from "../../chain/endpoints/endpointPool";
import { median } from "../../chain/endpoints/median";
import { quantity } from "../../chain/endpoints/quantity";

/** Reads an account's nonce as the median across RPC endpoints, so that a single outlier cannot raise or lower it. */
export class AccountNonces {
  private asked: Promise<bigint> | undefined;

  constructor(
    private readonly pool: EndpointPool,
    private readonly address: string,
  ) {}

  /** First nonce not used in a block. Concurrent callers share the request. */
  next(signal: AbortSignal): Promise<bigint> {
    // The request is not aborted with the first caller, because other callers may be waiting for it.
    this.asked ??= this.count("latest", new AbortController().signal).finally(() => {
      this.asked = undefined;
    });
    return orAborted(this.asked, signal);
  }

  /** First nonce not used in a block or a pending transaction. */
  afterPools(signal: AbortSignal): Promise<bigint> {
    return this.count("pending", signal);
  }

  private async count(tag: "latest" | "pending", signal: AbortSignal): Promise<bigint> {
    const counts = await this.pool.survey(
      async (endpoint) => quantity(await endpoint.ask("eth_getTransactionCount", [this.address, tag], signal), "nonce"),
      signal,
    );
    return median(counts);
  }
}
