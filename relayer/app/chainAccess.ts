import type { AbiTypes, Args, ContractAbi, FunctionName, Returned, Views } from "../../protocol/contractAbi";
import { decodeCallResult } from "../../runtime/chain/callResult";
import { GATEWAY, type GatewayAbi } from "../../protocol/abi/gateway";
import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import { isLocalChain } from "../../protocol/chains";
import { OPERATOR_STATUS, operatorView } from "../cassini/operatorStatus";
import { fields, quantity } from "../../runtime/chain/endpoints/quantity";
import { RpcClient } from "../../runtime/chain/endpoints/rpc";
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

/** Seconds before its end by which a signer set should have been renewed. Local sets may be short. */
export const renewedBeforeSeconds = (chainId: bigint): bigint => (isLocalChain(chainId) ? 0n : 86_400n);

/** Problem and remedy of a gateway at epoch 0. */
export const FIRST_EPOCH =
  "no epoch yet. Once the genesis operators have registered, anyone can run npx hardhat qcp:rotate";

/**
 * Reads one chain through the first RPC endpoint that responds. For display to the operator only, never for signing.
 */
export class ChainAccess {
  private readonly endpoints: readonly RpcClient[];

  /** @param reader Answers views from its cache; absent: each one is a request. */
  constructor(
    readonly config: ChainConfig,
    private readonly reader?: Pick<ChainReader, "cachedCall">,
  ) {
    this.endpoints = config.endpoints.map(({ url }) => new RpcClient(url, config.requestTimeoutMs));
  }

  async request(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    let failure: unknown;
    for (const endpoint of this.endpoints) {
      try {
        return await endpoint.request(method, params, signal);
      } catch (error) {
        failure = error;
      }
    }
    throw failure;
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

  /** Unix seconds from which the registry accepts the next epoch; undefined if this chain has no registry. */
  async publishableFrom(signal: AbortSignal): Promise<bigint | undefined> {
    const { registry } = this.config;
    if (registry === undefined) return undefined;
    return await this.view(VALIDATOR_REGISTRY, registry, "publishableFrom", [], signal);
  }

  /** Final block according to the first RPC endpoint that responds. */
  async finalBlock(signal: AbortSignal): Promise<{ readonly number: bigint; readonly timestamp: bigint }> {
    const block = await this.request("eth_getBlockByNumber", [this.config.finality, false], signal);
    const { number, timestamp } = fields(block, "final block");
    return { number: quantity(number, "block number"), timestamp: quantity(timestamp, "timestamp") };
  }

  async balance(account: string, signal: AbortSignal): Promise<bigint> {
    return BigInt((await this.request("eth_getBalance", [account, "latest"], signal)) as string);
  }

  /** Endpoints that active operators registered. */
  async announcedUrls(signal: AbortSignal): Promise<readonly string[]> {
    const { registry } = this.config;
    if (registry === undefined) return [];
    const operators = await this.view(VALIDATOR_REGISTRY, registry, "operators", [], signal);
    const found = await Promise.all(
      operators.map(async (operator) => {
        const response = await this.view(VALIDATOR_REGISTRY, registry, "operatorOf", [operator], signal);
        const { status, publicUrl } = operatorView(response);
        return status === OPERATOR_STATUS.active && /^https?:\/\//.test(publicUrl) && URL.canParse(publicUrl)
          ? [publicUrl]
          : [];
      }),
    );
    return found.flat();
  }
}
