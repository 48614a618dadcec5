import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { remembered } from "../../../account/remembered";
import { t } from "../../../ui/language";
import { Lazy } from "../../../ui/Lazy";
import { showSheet } from "../../../ui/Sheet";
import { BoardNotice } from "../board/BoardFrame";
import { RulesList } from "../RulesList";

const notificationSwitch = async () => (await import("../../../account/NotificationSwitch")).NotificationSwitch;

/**
 * Opens a sheet with a table's rules and settings.
 * @param clock The table's time limits as a sentence, or undefined for a local game.
 * @param reload Callback that reloads the board.
 */
export function showMenu({ manifest }: HostedGame, clock: string | undefined, reload: () => void): void {
  const hasTurns = clock !== undefined && manifest.live !== true;
  showSheet(t("Rules"), (done) => (
    <>
      <RulesList manifest={manifest} />
      {clock && <p>{clock}</p>}
      {clock && manifest.live && (
        <p>{t("You cannot resign a real-time match. If you leave, it goes on without you.")}</p>
      )}
      <div class="actions">
        {hasTurns && remembered.value && <Lazy isQuiet load={notificationSwitch} props={{ label: undefined }} />}
        <button onClick={() => [reload, done].forEach((step) => step())}>{t("Reload board")}</button>
      </div>
      {hasTurns && <p class="muted">{t("Anyone with this page’s link can watch.")}</p>}
      <BoardNotice />
    </>
  )).catch(() => undefined);
}
