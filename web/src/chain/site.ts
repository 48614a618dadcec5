import { ZeroAddress } from "ethers";
import type { AbiTypes, AnyAbi, Args, ContractAbi, FunctionName, Returned } from "../../../protocol/contractAbi";
import { isLocalChain } from "../../../protocol/chains";
import {
  requireContract,
  type AppContractName,
  type OnchainConfig,
  type ListedToken,
} from "../../../protocol/api/onchainConfig";
import type { Server } from "../../../sdk/site/server";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import type { ChainReader, ContractAddresses } from "../../../sdk/chain/boundContract";
import { Contract, readerOf, type Chain } from "./chain";
import { UserFacingError } from "../ui/userFacingError";
import { batchingRpc } from "./rpc";
import { isSameAddress, type Unit } from "../ui/text";
import { t } from "../ui/language";

/** A token on one chain. The zero address stands for the chain's native token. */
export interface Token extends Unit {
  readonly chain: Chain;
  readonly address: string;
  /** Address of the contract that bridges the token to other chains. */
  readonly exchange?: string | undefined;
  /** The token's asset number on layer 2. It is set only for tokens on the home chain. */
  readonly asset?: number | undefined;
}

/** The chains, contracts and tokens that a site's web server provides access to. */
export class Site {
  readonly chains: readonly Chain[];
  readonly home: Chain;
  readonly contracts: OnchainConfig["contracts"];
  /** The native tokens and listed tokens of all chains. */
  readonly tokens: readonly Token[];
  /** True if all chains are local development chains, whose assets have no value. */
  readonly isLocal: boolean;
  /** IDs of the messages, withdrawals and claims that are known to be finished, and no longer need polling. */
  readonly finished = new Set<string | number>();
  /**
   * The withdrawals (by leaf index), deposits (by journal ID) and bridge transfers (by message ID) that this page has
   * started or has seen pending. They remain listed after they have arrived.
   */
  readonly awaited = new Set<string | number>();
  /** The block of the user's latest transaction, by chain ID, until the page has waited for the indexer to read it. */
  readonly unindexedBlocks = new Map<number, number>();
  private readonly constants = new Map<string, unknown>();
  private readonly clients = new Map<unknown, unknown>();

  constructor(
    readonly server: Server,
    readonly network: ReadyNetwork,
    { chains, contracts, tokens }: OnchainConfig,
  ) {
    this.chains = chains.map((chain) => ({
      ...chain,
      rpc: batchingRpc(server, chain.chainId === network.chainId ? "/rpc" : `/rpc/${chain.chainId}`),
    }));
    this.home = this.chain(network.chainId);
    this.contracts = contracts;
    this.tokens = this.chains.flatMap((chain) => tokensOf(chain, chain === this.home, tokens));
    this.isLocal = chains.every(({ chainId }) => isLocalChain(BigInt(chainId)));
  }

  chain(chainId: number): Chain {
    const found = this.chains.find((chain) => chain.chainId === chainId);
    if (found === undefined) {
      throw new UserFacingError("UNKNOWN_CHAIN", t("This site does not support chain {chainId}.", { chainId }));
    }
    return found;
  }

  /** Returns the address of a contract on the home chain. Throws if its application is not deployed. */
  addressOf(name: AppContractName): string {
    return requireContract(this.contracts, name);
  }

  contract<Abi extends AbiTypes>(
    name: AppContractName,
    abi: ContractAbi<Abi>,
    ...passedOn: readonly AnyAbi[]
  ): Contract<Abi> {
    return new Contract(this.home, this.addressOf(name), abi, passedOn);
  }

  /** Returns one of the SDK's clients for the home chain. It is created once, so that it keeps the constants it has read. */
  client<Client>(
    Class: new (reader: ChainReader, deployment: ContractAddresses & { chainId: bigint }) => Client,
  ): Client {
    const contract = (name: string) => ({ address: this.addressOf(name as AppContractName) });
    const deployment = { chainId: BigInt(this.home.chainId), contract };
    if (!this.clients.has(Class)) this.clients.set(Class, new Class(readerOf(this.home), deployment));
    return this.clients.get(Class) as Client;
  }

  tokensOn(chain: Chain): readonly Token[] {
    return this.tokens.filter((token) => token.chain === chain);
  }

  /** Returns the listed token, or the native token, at an address on the home chain. */
  listedAt(address: unknown): Token | undefined {
    return this.tokensOn(this.home).find((token) => isSameAddress(address, token.address));
  }

  get cos(): Token {
    return { chain: this.home, address: this.contracts.COSToken, symbol: "COS", decimals: 18 };
  }

  /** Reads a contract value that never changes, and caches it. */
  async constant<Abi extends AbiTypes, Name extends FunctionName<Abi>>(
    contract: Contract<Abi>,
    method: Name,
    ...args: Args<Abi, Name>
  ): Promise<Returned<Abi, Name>> {
    const key = [contract.chain.chainId, contract.address, method, ...args].join();
    if (!this.constants.has(key)) this.constants.set(key, await contract.read(method, args));
    return this.constants.get(key) as Returned<Abi, Name>;
  }
}

export const nativeTokenOf = (chain: Chain): Token => ({
  chain,
  address: ZeroAddress,
  symbol: chain.nativeSymbol,
  decimals: 18,
});

function tokensOf(chain: Chain, isHome: boolean, listed: readonly ListedToken[]): readonly Token[] {
  const tokens = listed.flatMap(({ symbol, decimals, asset, contracts }) =>
    contracts
      .filter(({ chainId }) => chainId === chain.chainId)
      .map(({ address, exchange }) => ({ chain, address, exchange, symbol, decimals, asset })),
  );
  return [{ ...nativeTokenOf(chain), asset: 0 }, ...tokens].map((token) =>
    isHome ? token : { ...token, asset: undefined },
  );
}
