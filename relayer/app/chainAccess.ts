import type { AbiTypes, Args, ContractAbi, FunctionName, Returned, Views } from "../../protocol/contractAbi";
import { decodeCallResult } from "../../runtime/chain/callResult";
import { GATEWAY, type GatewayAbi } from "../../protocol/abi/gateway";
import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import { isLocalChain } from "../../protocol/chains";
import { posterCodeProblem } from "../../protocol/layer2/posterCode";
import { taskCommand } from "../../runtime/hints";
import { announcedUrls } from "../cassini/operatorStatus";
import { fields, quantity } from "../../runtime/chain/endpoints/quantity";
import { RpcClient } from "../../runtime/chain/endpoints/rpc";
import { rejectionOf } from "../../runtime/chain/logs/logRejection";
import { RelayerError } from "../../runtime/errors";
import type { ChainReader } from "../../runtime/ports";
import type { ChainConfig } from "../config/config";

/** State of a lane as reported by its gateway. */
export type LaneView = Returned<GatewayAbi, "laneState">;

/** Current epoch as reported by a gateway. */
export interface EpochView {
  readonly epoch: bigint;
  /** Unix seconds. */
  readonly validUntil: bigint;
  readonly signers: readonly string[];
}

interface FinalBlock {
  readonly number: bigint;
  /** Unix seconds. */
  readonly timestamp: bigint;
}

/**
 * Returns how many seconds before its expiry a signer set should already have been renewed. The margin is zero on local
 * chains, where signer sets may be short-lived.
 */
export const renewedBeforeSeconds = (chainId: bigint): bigint => (isLocalChain(chainId) ? 0n : 86_400n);

/**
 * The problem description and remedy for a gateway that is still at epoch 0, which means that it has no signer set yet.
 */
export const noEpochYet = (): string =>
  `no epoch yet. Once the genesis operators have registered, anyone can run ${taskCommand("qcp:rotate")}`;

/**
 * Reads a chain through the first RPC endpoint that responds. The results are not verified, so use them only to inform
 * the operator and never to decide what to sign.
 */
export class ChainAccess {
  private readonly endpoints: readonly RpcClient[];

  /** @param reader Serves view calls from its cache. If omitted, every view call makes an RPC request. */
  constructor(
    readonly config: ChainConfig,
    private readonly reader?: Pick<ChainReader, "cachedCall">,
  ) {
    this.endpoints = config.endpoints.map(({ url }) => new RpcClient(url, config.requestTimeoutMs));
  }

  async request(method: string, params: readonly unknown[], signal: AbortSignal, maxBytes?: number): Promise<unknown> {
    let failure: unknown;
    for (const endpoint of this.endpoints) {
      try {
        return await endpoint.request(method, params, signal, maxBytes);
      } catch (error) {
        // Keep an earlier error that says more, such as a limit on log requests to which the caller can adapt.
        const saysNothing = error instanceof RelayerError && rejectionOf(error) === "failed";
        if (failure === undefined || !saysNothing) failure = error;
      }
    }
    throw failure;
  }

  /** Runs `ask` for every endpoint, and returns the results of those that succeeded. */
  async survey<Result>(ask: (endpoint: RpcClient) => Promise<Result>): Promise<readonly Result[]> {
    const outcomes = await Promise.allSettled(this.endpoints.map(ask));
    return outcomes.flatMap((outcome) => (outcome.status === "fulfilled" ? [outcome.value] : []));
  }

  async view<Abi extends AbiTypes, Name extends FunctionName<Abi>>(
    contract: ContractAbi<Abi>,
    to: string,
    name: Name,
    args: Args<Abi, Name>,
    signal: AbortSignal,
  ): Promise<Returned<Abi, Name>> {
    const data = contract.encodeFunctionData(name, args);
    const result =
      this.reader?.cachedCall(to, data, signal) ?? this.request("eth_call", [{ to, data }, "latest"], signal);
    return decodeCallResult(contract, name, (await result) as string);
  }

  /** Returns a function that calls the view functions of one contract. */
  views<Abi extends AbiTypes>(contract: ContractAbi<Abi>, to: string, signal: AbortSignal): Views<Abi> {
    return (name, ...args) => this.view(contract, to, name, args, signal);
  }

  async lane(remoteChainId: bigint, signal: AbortSignal): Promise<LaneView> {
    return await this.view(GATEWAY, this.config.gateway, "laneState", [remoteChainId], signal);
  }

  async currentEpoch(signal: AbortSignal): Promise<EpochView> {
    const { gateway } = this.config;
    const epoch = await this.view(GATEWAY, gateway, "currentEpoch", [], signal);
    const [signers, validUntil] = await Promise.all([
      this.view(GATEWAY, gateway, "signersOf", [epoch], signal),
      this.view(GATEWAY, gateway, "epochValidUntil", [epoch], signal),
    ]);
    return { epoch, validUntil, signers: [...signers] };
  }

  /**
   * Returns the Unix time in seconds from which the validator registry accepts the next epoch, or undefined if this
   * chain has no registry.
   */
  async publishableFrom(signal: AbortSignal): Promise<bigint | undefined> {
    const { registry } = this.config;
    if (registry === undefined) return undefined;
    return await this.view(VALIDATOR_REGISTRY, registry, "publishableFrom", [], signal);
  }

  /** Returns the latest finalized block, as reported by the first RPC endpoint that responds. */
  async finalBlock(signal: AbortSignal): Promise<FinalBlock> {
    return await this.finalBlockOf(this, signal);
  }

  /** Returns the latest finalized block, as reported by `endpoint`. */
  async finalBlockOf(endpoint: Pick<ChainAccess, "request">, signal: AbortSignal): Promise<FinalBlock> {
    const block = await endpoint.request("eth_getBlockByNumber", [this.config.finality, false], signal);
    const { number, timestamp } = fields(block, "final block");
    return { number: quantity(number, "block number"), timestamp: quantity(timestamp, "timestamp") };
  }

  async balance(account: string, signal: AbortSignal): Promise<bigint> {
    return BigInt((await this.request("eth_getBalance", [account, "latest"], signal)) as string);
  }

  /** Explains why the rollup would reject an account's batches because it has code. Returns undefined if it has none. */
  async posterCodeProblem(account: string, signal: AbortSignal): Promise<string | undefined> {
    return posterCodeProblem(account, (await this.request("eth_getCode", [account, "latest"], signal)) as string);
  }

  /** Returns the public URLs that active validators have registered in the validator registry. */
  async announcedUrls(signal: AbortSignal): Promise<readonly string[]> {
    const { registry } = this.config;
    return registry === undefined ? [] : await announcedUrls(this.views(VALIDATOR_REGISTRY, registry, signal));
  }
}
