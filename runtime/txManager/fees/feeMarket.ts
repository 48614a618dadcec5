import { RelayerError } from "../../errors";
import type { Clock, GasMarket, GasPrices } from "../../ports";
import { orAborted } from "../../async/abort";
import type { Endpoint, EndpointPool } from "../../chain/endpoints/endpointPool";
import { blobPriceCap, marketBlobFees, marketFees, type FeePolicy, type Fees, type MarketPrices } from "./gasPrice";
import { median } from "../../chain/endpoints/median";
import { fields, list, quantity } from "../../chain/endpoints/quantity";
import { RpcError } from "../../chain/endpoints/rpc";

/** Time for which prices are cached. */
const QUOTE_MS = 1_000;

interface ChainPrices extends MarketPrices {
  /** True if the chain's blocks have blobs. */
  readonly takesBlobs: boolean;
}

/** Caches a value for one second. Concurrent callers share one request. */
class Quote<Value> {
  private asked: Promise<Value> | undefined;
  private latest: { readonly value: Value; readonly at: number } | undefined;

  constructor(
    private readonly ask: () => Promise<Value>,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  async get(signal: AbortSignal): Promise<Value> {
    if (this.latest !== undefined && this.clock.monotonic() - this.latest.at < QUOTE_MS) return this.latest.value;
    // The request is not aborted with the first caller, because other callers may be waiting for it.
    this.asked ??= this.ask()
      .then((value) => {
        this.latest = { value, at: this.clock.monotonic() };
        return value;
      })
      .finally(() => {
        this.asked = undefined;
      });
    return orAborted(this.asked, signal);
  }
}

/** Provides current gas prices, taking the median across RPC endpoints. */
export class FeeMarket implements GasMarket {
  private readonly gas: Quote<ChainPrices>;
  private readonly blobGas: Quote<bigint>;

  constructor(
    pool: EndpointPool,
    private readonly policy: FeePolicy,
    clock: Pick<Clock, "monotonic">,
  ) {
    const { signal } = new AbortController();
    this.gas = new Quote(async () => {
      const wording = (prices: ChainPrices): string => Object.values(prices).join();
      return medianOf(await pool.survey((endpoint) => pricesOf(endpoint, signal), signal, wording));
    }, clock);
    this.blobGas = new Quote(
      async () => median(await pool.survey((endpoint) => blobBaseFeeOf(endpoint, signal), signal)),
      clock,
    );
  }

  async fees(signal: AbortSignal): Promise<Fees> {
    return marketFees(await this.gas.get(signal), this.policy);
  }

  /** Fees of a blob transaction. Throws BLOBS_NOT_TAKEN if the chain has no blobs. */
  async blobFees(signal: AbortSignal): Promise<Fees> {
    const prices = await this.gas.get(signal);
    return marketBlobFees(prices, await this.blobPrice(prices, signal), this.policy);
  }

  /** Throws if no blob transaction should be started: the chain has no blobs, or they cost more than allowed. */
  async requireBlobs(signal: AbortSignal): Promise<void> {
    const price = await this.blobPrice(await this.gas.get(signal), signal);
    const cap = blobPriceCap(this.policy, "call");
    if (price <= cap) return;
    throw new RelayerError(
      "BLOB_FEE_TOO_HIGH",
      `The blob gas price is ${price} wei, above the limit of ${cap} wei. ` +
        "The limit is a quarter of maxBlobGasPriceGwei, because each replacement doubles the price.",
      { retriable: true, alert: true, context: { price, cap } },
    );
  }

  async prices(signal: AbortSignal): Promise<GasPrices> {
    const { baseFee, gasPrice, priorityFee, takesBlobs } = await this.gas.get(signal);
    const gas = baseFee === 0n ? gasPrice : baseFee + priorityFee;
    const blobGas = takesBlobs ? await this.blobGas.get(signal) : undefined;
    return { gas, blobGas, maxBlobGas: blobPriceCap(this.policy, "call") };
  }

  private async blobPrice({ takesBlobs }: ChainPrices, signal: AbortSignal): Promise<bigint> {
    if (takesBlobs) return this.blobGas.get(signal);
    throw new RelayerError(
      "BLOBS_NOT_TAKEN",
      "This chain does not support blobs (EIP-4844). Set rollup.sequencer.mode to calldata.",
      { alert: true },
    );
  }
}

/** Median of each price, so that no single endpoint decides. */
function medianOf(responses: readonly ChainPrices[]): ChainPrices {
  return {
    baseFee: median(responses.map(({ baseFee }) => baseFee)),
    gasPrice: median(responses.map(({ gasPrice }) => gasPrice)),
    priorityFee: median(responses.map(({ priorityFee }) => priorityFee)),
    takesBlobs: 2 * responses.filter(({ takesBlobs }) => takesBlobs).length > responses.length,
  };
}

async function pricesOf(endpoint: Endpoint, signal: AbortSignal): Promise<ChainPrices> {
  const [block, price] = await Promise.all([
    endpoint.ask("eth_getBlockByNumber", ["latest", false], signal),
    endpoint.ask("eth_gasPrice", [], signal),
  ]);
  const { baseFeePerGas, excessBlobGas } = fields(block, "block");
  const baseFee = (baseFeePerGas ?? null) === null ? 0n : quantity(baseFeePerGas, "base fee");
  const gasPrice = quantity(price, "gas price");
  // Without a base fee, as on BSC, the gas price is all that counts. Some nodes do not support this method.
  const asking = baseFee === 0n ? undefined : endpoint.ask("eth_maxPriorityFeePerGas", [], signal);
  const tip = await asking?.catch(() => undefined);
  const above = gasPrice > baseFee ? gasPrice - baseFee : 0n;
  const priorityFee = tip === undefined ? above : quantity(tip, "priority fee");
  return { baseFee, gasPrice, priorityFee, takesBlobs: (excessBlobGas ?? null) !== null };
}

async function blobBaseFeeOf(endpoint: Endpoint, signal: AbortSignal): Promise<bigint> {
  try {
    return quantity(await endpoint.ask("eth_blobBaseFee", [], signal), "blob base fee");
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    // Older nodes do not support `eth_blobBaseFee`.
    const { baseFeePerBlobGas } = fields(await endpoint.ask("eth_feeHistory", ["0x1", "latest", []], signal), "fees");
    return quantity(list(baseFeePerBlobGas, "blob base fees").at(-1), "blob base fee");
  }
}
