import { Wallet, dataSlice, getAddress, id, type Provider } from "ethers";

/** The groups of people that own the rehearsal's Safes. They share no key. */
export const REHEARSAL_GROUPS = ["multisig", "council"] as const;
export type RehearsalGroup = (typeof REHEARSAL_GROUPS)[number];

/** The variable in a rehearsal's `environment.sh` by which a terminal that has loaded the file is recognized. */
export const REHEARSAL_SETTING = "REHEARSAL_NODE";

/**
 * The address at which a rehearsal's node places code, because the chain has the ID of a public one. No transaction can
 * create a contract there, so it is empty on every public chain.
 */
export const REHEARSAL_MARK = getAddress(dataSlice(id("COS GameNet rehearsal"), 12));

/** Returns the owners of one of the rehearsal's Safes, whose keys are public. */
export function rehearsalOwners(group: RehearsalGroup): readonly Wallet[] {
  const owners = ["one", "two", "three"].map((name) => new Wallet(id(`${group} owner ${name}`)));
  // Safe requires signatures to be sorted by owner address.
  return owners.sort((one, other) => (BigInt(one.address) < BigInt(other.address) ? -1 : 1));
}

/** Marks a development node's chain as a rehearsal's. */
export async function markAsRehearsal(rpc: (method: string, params: unknown[]) => Promise<unknown>): Promise<void> {
  await rpc("hardhat_setCode", [REHEARSAL_MARK, "0x00"]);
}

export async function isRehearsal(provider: Provider): Promise<boolean> {
  return (await provider.getCode(REHEARSAL_MARK)) !== "0x";
}
