import { useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { readInvitations } from "../invitations/inbox";

/** An invitation lasts a day, so the site is not asked about one in an older message. */
const MAX_AGE_SECONDS = 2 * 86_400;

async function describe(id: string, sentAt: number): Promise<string> {
  const isRecent = Date.now() / 1_000 - sentAt < MAX_AGE_SECONDS;
  const [invitation] = isRecent ? await readInvitations([id]) : [];
  if (invitation === undefined) return t("This invitation has expired");
  const { describeInvitation } = await import("../invitations/describeInvitation");
  return describeInvitation(invitation);
}

/** Links to an invitation in a message, and names its game, wager and expiry. */
export function InvitationLink({ path, sentAt }: { readonly path: string; readonly sentAt: number }) {
  const id = path.slice(path.lastIndexOf("/") + 1);
  const description = useCachedQuery(`described invitation ${id}`, () => describe(id, sentAt)).value;
  return (
    <>
      <a href={path}>{t("Join my game")}</a>
      <small>{description ?? "…"}</small>
    </>
  );
}
