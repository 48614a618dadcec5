import {
  AbstractSigner,
  JsonRpcApiProvider,
  toQuantity,
  type JsonRpcError,
  type JsonRpcResult,
  type Network,
  type Provider,
  type Signer,
  type TransactionRequest,
  type TypedDataDomain,
  type TypedDataField,
} from "ethers";
import { setTimeout as delay } from "node:timers/promises";
import { DeploymentError } from "../deploymentError";
import { isRejectedCall } from "../../sdk/chain/rpcErrors";
import { kindOf, signOrSend, type Signed, type SignerKind, type SignsOrSends } from "../../sdk/chain/signOrSend";

/**
 * The maximum time to wait for the slowest node behind a load-balanced RPC endpoint to receive a block that another
 * node already has.
 */
const BEHIND_MS = 60_000;

/** The JSON-RPC methods that read state, each with the index of its block parameter. */
const BLOCK_AT: Readonly<Record<string, number>> = {
  eth_call: 1,
  eth_estimateGas: 1,
  eth_getBalance: 1,
  eth_getCode: 1,
  eth_getTransactionCount: 1,
  eth_getStorageAt: 2,
};

/** A provider that can send raw JSON-RPC requests. */
interface Requests extends Pick<Provider, "getNetwork"> {
  send(method: string, params: readonly unknown[]): Promise<unknown>;
}

/**
 * A provider for a load-balanced RPC endpoint, whose nodes may lag several blocks behind each other. It replaces
 * `latest` with the highest block that any node has reported, so that a read never returns state from before the
 * account's last transaction. The pending nonce also counts every transaction up to that block.
 */
export class BalancedProvider extends JsonRpcApiProvider {
  private head = 0;
  private lookedAt = Number.NEGATIVE_INFINITY;
  private chain: Promise<Network> | undefined;

  constructor(
    private readonly endpoint: Requests,
    private readonly pollMs: number,
  ) {
    super(undefined, { cacheTimeout: -1 });
  }

  /** Uses the wrapped provider's chain. If the endpoint were asked again, it could choose the chain to sign for. */
  override _detectNetwork(): Promise<Network> {
    this.chain ??= this.endpoint.getNetwork();
    return this.chain;
  }

  override async send(method: string, given: readonly unknown[] | Record<string, unknown>): Promise<unknown> {
    const params = given as readonly unknown[];
    if (method === "eth_blockNumber") return toQuantity(await this.newest());
    const at = BLOCK_AT[method];
    const tag = at === undefined ? undefined : (params[at] ?? "latest");
    if (method === "eth_getTransactionCount" && tag === "pending") {
      const pending = Number(await this.endpoint.send(method, params));
      const mined = Number(await this.send(method, [params[0], "latest"]));
      return toQuantity(Math.max(pending, mined));
    }
    if (at === undefined || tag !== "latest") {
      const response = await this.endpoint.send(method, params);
      if (method === "eth_getTransactionReceipt") this.saw((response as { blockNumber?: string } | null)?.blockNumber);
      return response;
    }
    const deadline = performance.now() + BEHIND_MS;
    if (performance.now() - this.lookedAt >= this.pollMs) await this.newest();
    for (;;) {
      try {
        return await this.endpoint.send(method, [...params.slice(0, at), toQuantity(this.head)]);
      } catch (error) {
        if (isRejectedCall(error) || performance.now() > deadline) throw error;
        await delay(this.pollMs);
        // Refresh the block number, because nodes also prune old state.
        await this.newest();
      }
    }
  }

  override _send(): Promise<(JsonRpcResult | JsonRpcError)[]> {
    return Promise.reject(new Error("This provider does not support batched requests."));
  }

  private async newest(): Promise<number> {
    this.saw(await this.endpoint.send("eth_blockNumber", []));
    this.lookedAt = performance.now();
    return this.head;
  }

  private saw(block: unknown): void {
    if (typeof block === "string" && Number(block) > this.head) this.head = Number(block);
  }
}

/**
 * A signer for a load-balanced RPC endpoint. Its next nonce counts every transaction whose receipt it has seen, so that
 * a lagging node cannot make it reuse one.
 */
export class BalancedSigner extends AbstractSigner<BalancedProvider> implements SignsOrSends {
  private constructor(
    private readonly signer: Signer,
    provider: BalancedProvider,
  ) {
    super(provider);
  }

  /**
   * Wraps a signer so that it reads through a `BalancedProvider`. A signer that is already wrapped is returned
   * unchanged.
   */
  static over(signer: Signer, { pollMs }: { readonly pollMs: number }): BalancedSigner {
    if (signer instanceof BalancedSigner) return signer;
    const { provider } = signer;
    if (provider === null || !hasRequests(provider)) {
      throw new DeploymentError("The deployer's signer is not connected to a JSON-RPC provider.");
    }
    return new BalancedSigner(signer, new BalancedProvider(provider, pollMs));
  }

  get kind(): SignerKind {
    return kindOf(this.signer);
  }

  override getAddress(): Promise<string> {
    return this.signer.getAddress();
  }

  async signOrSend(request: TransactionRequest): Promise<Signed> {
    const from = await this.getAddress();
    const gasLimit = request.gasLimit ?? (await this.provider.estimateGas({ ...request, from }));
    return signOrSend(this.signer, { ...request, gasLimit });
  }

  override connect(provider: Provider | null): Signer {
    return this.signer.connect(provider);
  }

  override signTransaction(transaction: TransactionRequest): Promise<string> {
    return this.signer.signTransaction(transaction);
  }

  override signMessage(message: string | Uint8Array): Promise<string> {
    return this.signer.signMessage(message);
  }

  override signTypedData(
    domain: TypedDataDomain,
    types: Record<string, TypedDataField[]>,
    value: Record<string, unknown>,
  ): Promise<string> {
    return this.signer.signTypedData(domain, types, value);
  }
}

const hasRequests = (provider: Provider): provider is Provider & Requests => "send" in provider;
