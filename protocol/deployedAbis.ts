import type { Abis } from "./abi/all";

/** The types of each ABI by the name in a deployment record, which differs for contracts that are deployed more than once. */
export interface DeployedAbis extends Abis {
  EcosystemVault: Abis["Vault"];
  AirdropVault: Abis["Vault"];
  ContributorsVesting: Abis["Vesting"];
  AdvisorsVesting: Abis["Vesting"];
  InvestorsVesting: Abis["Vesting"];
  StakeGovernor: Abis["StakeGovernor"];
}
