import { enterAsGuest } from "../../../../sdk/site/guest";
import { leaveBrowser, returning, type PlayerAccount, tablesOf } from "../../../../sdk/site/playerAccount";
import { store } from "../../account/owner";
import { guest, rememberGuest } from "../../account/remembered";
import { requireStorage } from "../../account/requireStorage";
import { requireNetwork, server } from "../../chain/networkState";
import { openInvitations } from "./inbox";
import { sendAction } from "./invite";

const restore = (address: string): Promise<PlayerAccount | undefined> =>
  returning(server, requireNetwork(), address, store);

/** Makes this browser a guest, unless it is one whose key will outlast an invitation. It never prompts the user. */
export async function startGuest(): Promise<void> {
  requireStorage();
  const known = guest.value === undefined ? undefined : await restore(guest.value);
  // The budget is negative during the key's last day.
  if (known !== undefined && known.budget >= 0n) return;
  if (!(await endGuest())) return;
  const { address } = await enterAsGuest(server, requireNetwork(), store);
  rememberGuest(address);
}

/**
 * Revokes the guest's key on layer 2, and deletes it from this browser. If the revocation fails, the key is kept, because
 * nothing else can revoke it.
 * @returns False if the guest has a seat at a table, and therefore stays.
 */
export async function endGuest(): Promise<boolean> {
  const address = guest.value;
  if (address === undefined) return true;
  const player = await restore(address);
  if (player !== undefined) await leaveInvitations(player).catch(() => undefined);
  if (player !== undefined && (await tablesOf(player)).length > 0) return false;
  await leaveBrowser(requireNetwork(), address, player, store);
  rememberGuest(undefined);
  return true;
}

/** Frees the guest's seats in open invitations, so that the same person can accept them again with an account. */
async function leaveInvitations(player: PlayerAccount): Promise<void> {
  for (const { id, settings } of await openInvitations(player.address)) {
    await sendAction(player, { type: "leave", id }, settings);
  }
}
