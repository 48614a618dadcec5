import { useSignal } from "@preact/signals";
import { chatNote } from "../../../account/chatAccount";
import { Lazy } from "../../../ui/Lazy";
import { t } from "../../../ui/language";
import { Failure, useAction } from "../../../chain/useAction";
import { clockText, stakeText } from "../../../chain/tableSettings";
import type { Seeking } from "../useSeeking";

const inviteFriends = async () => (await import("../../friends/InviteFriends")).InviteFriends;

/**
 * Shows the status of a pending matchmaking ticket.
 * @param link The ticket's invitation link, if it has one.
 */
export function Waiting({
  seeking: { stage, ticket, cancel },
  link,
}: {
  readonly seeking: Seeking;
  readonly link: string | undefined;
}) {
  const [attempt, isCopied] = [useAction(), useSignal(false)];
  const share = async (url: string): Promise<void> => {
    // Closing the share dialog is not an error.
    if (typeof navigator.share === "function")
      return navigator.share({ title: "COS GameNet", url }).catch(() => undefined);
    await navigator.clipboard.writeText(url);
    isCopied.value = true;
  };
  const waiting = link === undefined ? t("Looking for an opponent…") : t("Send this link to your friend");
  return (
    <>
      <h2 aria-live="polite">
        {stage === "sitting" ? t("All players found. Joining…") : stage === "offline" ? t("Reconnecting…") : waiting}
      </h2>
      {link !== undefined && (
        <p class="link">
          <a href={link} target="_blank" rel="noopener" data-invitation>
            {link}
          </a>
        </p>
      )}
      <div class="actions">
        {link !== undefined && (
          <button class="primary" onClick={() => attempt.run(() => share(link))}>
            {isCopied.value ? t("Copied") : t("Share link")}
          </button>
        )}
        <button disabled={stage === "sitting"} onClick={cancel}>
          {t("Stop waiting")}
        </button>
      </div>
      <Failure problem={attempt.problem} />
      <p class="muted">
        {ticket && `${stakeText(ticket)} · ${clockText(ticket)} `}
        {t("Keep this page open. You are not charged until all players have joined.")}
      </p>
      {link && chatNote() !== null && <Lazy isQuiet load={inviteFriends} props={{ link }} />}
    </>
  );
}
