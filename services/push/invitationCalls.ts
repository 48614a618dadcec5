import type { Kysely } from "kysely";
import { playersOf, type InvitationTables } from "../web/invitations/invitationStore";
import type { Notification } from "./pushSender";

/**
 * Returns the notifications that invitations have caused since a time. When a player takes an invitation's last seat or
 * comes back to it, its other players are called.
 * @param since In Unix milliseconds, like `now`.
 */
export async function invitationCalls(
  db: Kysely<InvitationTables>,
  since: number,
  now: number,
): Promise<Notification[]> {
  const rows = await db
    .selectFrom("invitations")
    .select(["id", "host", "guests", "caller", "called_at", "expires_at"])
    .where("changed_at", ">", BigInt(since))
    .where("called_at", ">", BigInt(since))
    .where("state", "=", "open")
    .execute();
  return rows.flatMap(({ id, caller, called_at: calledAt, expires_at: expiresAt, ...players }) =>
    playersOf(players)
      .filter((owner) => owner !== caller)
      .map((owner): Notification => {
        const seconds = Math.max(0, Math.floor((Number(expiresAt) - now) / 1_000));
        return {
          occasion: `invitation ${id} ${calledAt} ${owner}`,
          owner,
          message: { kind: "invitation", id },
          seconds,
        };
      }),
  );
}
