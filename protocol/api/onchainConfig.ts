import type { AbiName } from "../abi/abiName";

/** The core contracts that the web app calls, by their names in a deployment file. Every home chain has them. */
export const CORE_CONTRACT_NAMES = [
  "COSToken",
  "NodeStaking",
  "COSStaking",
  "Delegation",
  "ValidatorRegistry",
  "RevenueSplitter",
  "ReleaseSchedule",
  "MerkleAirdrop",
  "ContributorsVesting",
  "AdvisorsVesting",
  "InvestorsVesting",
  "RollupVault",
  "GameAssets",
  "GameEngine",
  "StateChannels",
  "Marketplace",
  "GameQuests",
  "AccessManager",
  "GameRegistry",
  "QSCFactory",
  "EcosystemVault",
  "AirdropVault",
] as const;
export type CoreContractName = (typeof CORE_CONTRACT_NAMES)[number];

/** The name of any contract that the web app can call. */
export type AppContractName = AbiName | CoreContractName;

/**
 * The addresses of the other contracts in a deployment file, including external ones such as `EAS`. An optional
 * application is present on a network exactly when its contracts are.
 */
export type OptionalContracts = Readonly<Partial<Record<Exclude<AppContractName, CoreContractName>, string>>>;

export interface ListedChain {
  readonly chainId: number;
  readonly name: string;
  /** The symbol of the chain's native token. */
  readonly nativeSymbol: string;
  /** A public RPC URL, for wallets that do not have this chain configured. */
  readonly walletRpc: string;
  readonly gateway: string;
  readonly optional?: OptionalContracts;
}

/** A token on one chain. */
export interface TokenContract {
  readonly chainId: number;
  readonly address: string;
  /**
   * The contract that bridges the token to other chains. This is the token itself if it is bridgeable (QSC), and
   * otherwise its lockbox.
   */
  readonly exchange?: string | undefined;
}

export interface ListedToken {
  readonly symbol: string;
  readonly decimals: number;
  /** The token's asset number on layer 2. */
  readonly asset?: number | undefined;
  readonly contracts: readonly TokenContract[];
}

/** The part of a network's configuration that the web app's Earn and Wallet pages use. */
export interface OnchainConfig {
  readonly chains: readonly ListedChain[];
  /** The addresses of the home chain's contracts. Those of an application are absent unless it is deployed. */
  readonly contracts: Readonly<Record<CoreContractName, string>> & OptionalContracts;
  readonly tokens: readonly ListedToken[];
}

/** Returns the address of a contract on the home chain. Throws a `RangeError` if its application is not deployed. */
export function requireContract(contracts: OnchainConfig["contracts"], name: AppContractName): string {
  const address = contracts[name];
  if (address === undefined) throw new RangeError(`The contract ${name} is not deployed on this network.`);
  return address;
}
