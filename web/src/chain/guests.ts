import { isGuest } from "../../../protocol/layer2/guest";
import { ask, type Server } from "../../../sdk/site/server";

type Account = Parameters<typeof isGuest>[0];

/** Asks the sequencer whether an address is a guest's. It avoids the SDK's client, which many pages do not load. */
export async function isGuestAddress(server: Server, address: string): Promise<boolean> {
  const path = `/rollup/owners/${address.toLowerCase()}/accounts`;
  const { accounts } = await ask<{ readonly accounts: readonly Account[] }>(server, path);
  return accounts.some(isGuest);
}
