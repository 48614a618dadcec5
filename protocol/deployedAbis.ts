import type { Abis } from "./abi/all";

/**
 * The ABI types of the contracts, keyed by their names in a deployment file. A contract that is deployed more than once
 * has a different name there for each instance.
 */
export interface DeployedAbis extends Abis {
  AccessManager: Abis["CouncilAccessManager"];
  EcosystemVault: Abis["Vault"];
  AirdropVault: Abis["Vault"];
  ContributorsVesting: Abis["Vesting"];
  AdvisorsVesting: Abis["Vesting"];
  InvestorsVesting: Abis["Vesting"];
  EcosystemVesting: Abis["Vesting"];
  AirdropVesting: Abis["Vesting"];
  StakeGovernor: Abis["StakeGovernor"];
}
