/** Contracts of the home chain that holders' pages call, by their names in a deployment's record. */
export const APP_CONTRACT_NAMES = [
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
  "World",
  "Files",
  "Names",
  "SavingsModule",
  "StakeGovernor",
  "AccessManager",
  "GameRegistry",
  "QSCFactory",
  "EcosystemVault",
  "AirdropVault",
  "Polls",
] as const;
export type AppContractName = (typeof APP_CONTRACT_NAMES)[number];

/** Contracts that a deployment may lack, by their names in its record. Their pages are absent without them. */
export const OPTIONAL_CONTRACT_NAMES = [
  "SwapRouter",
  "ItemLockbox",
  "BridgedItems",
  "EAS",
  "Mutual",
  "ConsumptionMining",
] as const;
export type OptionalContracts = Readonly<Partial<Record<(typeof OPTIONAL_CONTRACT_NAMES)[number], string>>>;

export interface ListedChain {
  readonly chainId: number;
  readonly name: string;
  /** Symbol of the native coin. */
  readonly nativeSymbol: string;
  /** Public endpoint, for wallets that do not know the chain. */
  readonly walletRpc: string;
  readonly gateway: string;
  readonly optional?: OptionalContracts;
}

/** A token on one chain. */
export interface TokenContract {
  readonly chainId: number;
  readonly address: string;
  /** The contract that sends it to other chains: a QSC itself, or the token's lockbox. */
  readonly exchange?: string | undefined;
}

export interface ListedToken {
  readonly symbol: string;
  readonly decimals: number;
  /** Its number on layer 2. */
  readonly asset?: number | undefined;
  readonly contracts: readonly TokenContract[];
}

/** The part of a network's description for the pages Earn and Wallet. */
export interface OnchainConfig {
  readonly chains: readonly ListedChain[];
  readonly contracts: Readonly<Record<AppContractName, string>>;
  readonly tokens: readonly ListedToken[];
}
