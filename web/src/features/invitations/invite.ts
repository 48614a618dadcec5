import { signal } from "@preact/signals";
import { invitationPath, type Invitation, type InvitationAction } from "../../../../protocol/api/invitations";
import { settingsOf, type TableSettings } from "../../../../protocol/api/lobby";
import { changeInvitation } from "../../../../sdk/site/invitations";
import type { PlayerAccount } from "../../../../sdk/site/playerAccount";
import { ownItem } from "../../account/items";
import { becomePlayer } from "../../account/player";
import { requireNetwork, server } from "../../chain/networkState";
import { language } from "../../ui/settings";
import { keepInvitation } from "./inbox";
import type { Confirmation } from "./presence";

/** A player's confirmation that they are present, and agree to an invitation's wager. */
export interface Readiness extends Confirmation {
  readonly id: string;
  readonly player: PlayerAccount;
  /** The item that the player brings, or 0 for none. */
  readonly item: bigint;
}

/** It is held only in memory, so a player who has closed the page is never seated without being asked again. */
export const readiness = signal<Readiness | undefined>(undefined);

export const sendAction = (player: PlayerAccount, action: InvitationAction, settings: TableSettings) =>
  changeInvitation(server, requireNetwork(), player, action, settings);

/** Has the user sign in and confirm the wager, sends the action, and marks the user as ready to play. */
export async function confirmInvitation(
  action: InvitationAction,
  settings: TableSettings,
  item: bigint,
): Promise<Invitation> {
  const player = await becomePlayer(settings, new AbortController().signal);
  // Fail now if the item is gone, and not when the other players are waiting.
  if (item !== 0n) await ownItem(player, item);
  const invitation = await sendAction(player, action, settings);
  keepInvitation(player.address, invitation.id);
  readiness.value = { id: invitation.id, settings, player, item, confirmedAt: Date.now() };
  return invitation;
}

/** Creates an invitation from the user, and returns the path of its page. */
export async function invite(given: TableSettings, item = 0n): Promise<string> {
  const settings = settingsOf(given);
  const nonce = crypto.randomUUID();
  const { id } = await confirmInvitation({ type: "create", settings, nonce, language: language() }, settings, item);
  return invitationPath(id);
}
