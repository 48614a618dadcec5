import { INVITATIONS_PATH, actionTicket, type Invitation, type InvitationAction } from "../../protocol/api/invitations";
import { ticketMessage, type TableSettings } from "../../protocol/api/lobby";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import type { PlayerAccount } from "./playerAccount";
import { ask, type Server } from "./server";

/**
 * Signs an action with the player's session key, and sends it to a site. Repeating an action is safe.
 *
 * @param settings The settings of the invitation's table.
 * @returns The invitation after the action.
 * @throws `ServerError` with one of the codes in `docs/specification/services/web.md#invitations`.
 */
export async function changeInvitation(
  server: Server,
  network: Pick<ReadyNetwork, "id">,
  player: Pick<PlayerAccount, "account" | "signText">,
  action: InvitationAction,
  settings: TableSettings,
): Promise<Invitation> {
  const { challenge, ticket } = actionTicket(network.id, action, settings);
  const signature = await player.signText(ticketMessage(challenge, ticket));
  return ask(server, INVITATIONS_PATH, { action, account: player.account.index, signature });
}
