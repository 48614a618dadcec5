import type { DeployedContracts, TokenContracts } from "./deploymentFile/deployedContracts";
import { DeploymentError } from "./deploymentError";
import { RESERVES, STREAMS, type Reserve } from "./parameters/token";
import type { Setup } from "./setupCalls";

/** Returns the vault that receives a reserve as it vests. */
export function vaultOf(token: TokenContracts, reserve: Reserve): TokenContracts["ecosystemVault"] {
  return reserve === "ecosystem" ? token.ecosystemVault : token.airdropVault;
}

/** Returns the staking pool of each reward stream. */
export function poolsOf({ nodeStaking, cosStaking }: DeployedContracts) {
  if (nodeStaking === undefined || cosStaking === undefined) {
    throw new DeploymentError("The staking pools are not deployed yet. Deploy the contracts first.");
  }
  return { nodes: nodeStaking, cos: cosStaking };
}

/**
 * Returns the `AccessManager` calls that move COS from the vaults into the contracts that lock it: the release
 * schedule, both staking pools and the reserves' vesting wallets. They are part of the handover transaction, so they
 * run exactly once, and the multisig never controls a vault that still holds its whole allocation.
 */
export function tokenPlanSetup(setup: Setup): readonly string[] {
  const { accessManager: manager, token, parameters } = setup;
  if (token === undefined || parameters.token === undefined) return [];
  const { release, streams, reserves } = parameters.token;
  const { cos, ecosystemVault, releaseSchedule } = token;
  const encode = ecosystemVault.interface;
  const pools = poolsOf(setup);
  const transfers = [
    { vault: ecosystemVault, to: releaseSchedule, amount: release.budget },
    ...RESERVES.map((name) => ({
      vault: vaultOf(token, name),
      to: token.reserves[name],
      amount: reserves[name].vesting,
    })),
  ].map(({ vault, to, amount }) => ({
    vault,
    amount,
    data: encode.encodeFunctionData("transfer", [cos.target, to.target, amount]),
  }));
  const fundings = STREAMS.map((name) => {
    const { amount, start, duration } = streams[name];
    const data = encode.encodeFunctionData("fund", [cos.target, pools[name].target, amount, start + duration]);
    return { vault: ecosystemVault, amount, data };
  });
  return [...transfers, ...fundings]
    .filter(({ amount }) => amount > 0n)
    .map(({ vault, data }) => manager.interface.encodeFunctionData("execute", [vault.target, data]));
}
