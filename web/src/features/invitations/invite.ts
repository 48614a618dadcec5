import { signal } from "@preact/signals";
import { invitationPath, type Invitation, type InvitationAction } from "../../../../protocol/api/invitations";
import { settingsOf, type TableSettings } from "../../../../protocol/api/lobby";
import { changeInvitation } from "../../../../sdk/site/invitations";
import { richestBalance, type PlayerAccount } from "../../../../sdk/site/playerAccount";
import { ownItem } from "../../account/items";
import { becomePlayer, knownPlayer } from "../../account/player";
import { requireWagerAllowed } from "../../account/wagerRules";
import { requireNetwork, server } from "../../chain/networkState";
import { language } from "../../ui/settings";
import { keepInvitation } from "./inbox";
import type { Confirmation } from "./presence";
import { keepReviewedTerms, reviewedTerms } from "./reviewedTerms";

/** A player's confirmation that they are present, and agree to an invitation's wager. */
export interface Readiness extends Confirmation {
  readonly id: string;
  readonly player: PlayerAccount;
  /** The item that the player brings, or 0 for none. */
  readonly item: bigint;
}

/** It is held only in memory, so a player who has closed the page never wagers without another tap. */
export const readiness = signal<Readiness | undefined>(undefined);

export const sendAction = (player: PlayerAccount, action: InvitationAction, settings: TableSettings) =>
  changeInvitation(server, requireNetwork(), player, action, settings);

/**
 * Returns the user's account if it can play an invitation's game without a review or a prompt. For a wager, the user
 * must have reviewed these very settings, and both the balance and the session key's budget must cover it.
 */
export async function preparedPlayer(id: string, settings: TableSettings): Promise<PlayerAccount | undefined> {
  const stake = BigInt(settings.stake);
  const player = await knownPlayer({ stake });
  if (player === undefined || player.budget < stake) return undefined;
  if (stake === 0n) return player;
  if (reviewedTerms(player.address, id, settings) === undefined) return undefined;
  await requireWagerAllowed(player.address, stake);
  return (await richestBalance(player.api, player.address)) < stake ? undefined : player;
}

/**
 * Sends the action, and marks the user as ready to play.
 * @param prepared The result of `preparedPlayer`. Without it, the user signs in and reviews the wager first.
 */
export async function confirmInvitation(
  action: InvitationAction,
  settings: TableSettings,
  item: bigint,
  prepared?: PlayerAccount,
): Promise<Invitation> {
  const player = prepared ?? (await becomePlayer(settings, new AbortController().signal, action.type !== "create"));
  // Fail now if the item is gone, and not when the other players are waiting.
  if (item !== 0n) await ownItem(player, item);
  const invitation = await sendAction(player, action, settings);
  keepInvitation(player.address, invitation.id);
  keepReviewedTerms(player.address, { id: invitation.id, settings, item: `${item}` });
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
